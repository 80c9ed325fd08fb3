import { leaseUntil } from '../../../core/raft/index.ts';
import { asImage, asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClockTrust } from '../tracking/clock-trust.ts';
import type { Configuration, Image, MemberState, Reporter, View } from '../cluster.ts';
import {
  configurationsIn,
  describeMembers,
  hasEntry,
  majorityOf,
  sameMembers,
  isActiveAs,
  termOf,
} from '../tracking/log-reading.ts';

/**
 * Checks lease-covered, an invariant over global state that no node can see: while a lease is valid, the
 * voters that will grant no vote before it ends (in true time) intersect every quorum of each configuration
 * that is active at an electable member.
 *
 * A member is electable if its log has every entry that is known to be committed. Leader completeness rules
 * out all others, whose configurations can be arbitrary: an outdated one, or one that a deposed leader
 * appended and never replicated. For example, with voters 1–4, let member 1 be cut off with an uncommitted
 * configuration 1–5, and let the leader of {1–4, 6} have the guards of 3, 4 and 6. The quorum {1, 2, 5}
 * contains no guard, but it cannot elect 1, because of the logs of 1 and 2.
 *
 * A voter that is down counts as guarded, because a restart starts a new guard; one that lost its disk never
 * votes again. The property is not checked while the clocks cannot be trusted (see {@link ClockTrust}).
 */
export class LeaseCoverage {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly trust: ClockTrust;
  /** The length of the vote guard, in microseconds of a voter's own clock; see {@link guardEnd}. */
  private readonly guard: number;
  /**
   * The active configuration of each node, or undefined if it never had one. It is kept while the node is
   * down.
   */
  private readonly active: (Configuration | undefined)[] = [];
  /** The active configurations of all nodes, without duplicates. */
  private distinct: Configuration[] = [];
  /** The highest index that any member has committed, and its term. */
  private committed = 0;
  private committedTerm = 0;

  constructor(view: View, report: Reporter, trust: ClockTrust, guard: number) {
    this.view = view;
    this.report = report;
    this.trust = trust;
    this.guard = guard;
  }

  /** Records a member's commit index if it is the highest so far. */
  onCommit(state: MemberState): void {
    if (state.commit <= this.committed) return;
    this.committed = state.commit;
    this.committedTerm = termOf(state.durable.log, state.commit);
  }

  /** Records a member's new active configuration. */
  onConfiguration(node: number, configuration: Configuration): void {
    this.active[node] = configuration;
    const distinct: Configuration[] = [];
    for (const each of this.active) {
      if (each === undefined || each.members.length === 0) continue;
      const known = distinct.some(
        (other) => other.index === each.index && sameMembers(other.members, each.members),
      );
      if (!known) distinct.push(each);
    }
    this.distinct = distinct;
  }

  /**
   * Checks a member's lease, if it has a valid one. Call it whenever the lease or the voters behind it may
   * have changed.
   */
  check(node: number, state: MemberState): void {
    if (!this.trust.isTrusted) return;
    const until = leaseUntil(state);
    if (this.view.localClock(node) >= until) return;
    this.report.exercise('lease-covered');
    const end = this.view.trueTimeOf(node, until);
    const own = state.configuration;
    if (!this.covers(node, own, end)) this.reportUncovered(node, own, end);
    if (this.distinct.length < 2) return;
    for (let other = 0; other < this.active.length; other += 1) {
      if (this.active[other] === undefined) continue;
      const image = asImage(this.view.durable(other));
      if (image === undefined || !this.isElectable(image)) continue;
      const configuration = this.campaignConfigurationOf(other, image);
      if (configuration === undefined || configuration.index === own.index) continue;
      if (!this.covers(node, configuration, end)) this.reportUncovered(node, configuration, end);
    }
  }

  /** Returns whether a member with this disk image has every entry that is known to be committed. */
  private isElectable(image: Image): boolean {
    return hasEntry(image, this.committed, this.committedTerm);
  }

  /**
   * Returns the configuration with which a member would campaign. That is normally its active one. If the
   * member is in the middle of a step or crashed during one, its disk is ahead of its last visible state; it
   * will use the configuration on the disk, whether it completes the step or restarts.
   */
  private campaignConfigurationOf(node: number, image: Image): Configuration | undefined {
    const state = asMember(this.view.state(node));
    return state?.durable === image ? this.active[node] : configurationsIn(image).at(-1);
  }

  /**
   * Returns whether a lease that lasts until the true time `end` is safe under this configuration: fewer than
   * a majority of its voters can grant a vote before then.
   */
  private covers(leader: number, configuration: Configuration, end: number): boolean {
    const { members } = configuration;
    let unguarded = 0;
    for (let i = 0; i < members.length; i += 1) {
      const member = members[i];
      if (member === undefined || member.suffrage !== 'voter' || member.id === leader) continue;
      const state = asMember(this.view.state(member.id));
      if (!isActiveAs(state, member)) continue;
      if (this.view.trueTimeOf(member.id, guardEnd(state, this.guard)) < end) unguarded += 1;
    }
    return unguarded < majorityOf(members);
  }

  private reportUncovered(node: number, configuration: Configuration, end: number): void {
    const { view } = this;
    const guards = configuration.members
      .filter((member) => member.suffrage === 'voter' && member.id !== node)
      .map((member) => {
        const state = asMember(view.state(member.id));
        if (state === undefined) return `${view.name(member.id)} is down`;
        const left = view.trueTimeOf(member.id, guardEnd(state, this.guard)) - end;
        return `${view.name(member.id)} ${left < 0 ? `${-left} µs before` : `${left} µs after`} it`;
      });
    this.report.violate('lease-covered', {
      node,
      message: `The lease of ${view.name(node)} is not covered: a majority of {${describeMembers(configuration.members, this.view)}} may vote before it ends.`,
      expected: `a majority out of reach until the lease ends, in ${end - view.now} µs`,
      seen: `guards end: ${guards.join(', ')}`,
    });
  }
}

/**
 * Returns the local time until which a voter grants no vote. That is `guard` after it last heard from the
 * leader of its term or started. For a leader, it is `guard` after it was elected or sent the last heartbeat
 * that a quorum acknowledged.
 */
export function guardEnd(state: MemberState, guard: number): number {
  const { role } = state;
  if (role.kind !== 'leader') return state.heardAt + guard;
  return Math.max(role.quorumSentAt, role.electedAt) + guard;
}
