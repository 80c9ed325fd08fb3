import { leaseUntil } from '../../../core/raft/index.ts';
import { asImage } from '../../nodes/raft-cluster/types.ts';
import { ClockTrust } from '../tracking/clock-trust.ts';
import type { Configuration, ClusterContext, Image, MemberState } from '../cluster.ts';
import {
  configurationsIn,
  describeMembers,
  hasEntry,
  majorityOf,
  sameMembers,
  isActiveAs,
  termOf,
  votersIn,
} from '../tracking/log-reading.ts';
import { Checker } from '../checker.ts';
import { leadersIn } from '../tracking/leaders.ts';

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
 * votes again. The property is exempt while a clock is stopped or beyond the drift bound, and for two
 * heartbeat timeouts afterwards.
 */
export class LeaseCoverage extends Checker {
  private readonly trust = this.use(ClockTrust.of(this.context, this.view));
  /**
   * The active configuration of each node, or undefined if it never had one. It is kept while the node is
   * down.
   */
  private readonly active: (Configuration | undefined)[] = [];
  /** Whether those configurations differ. */
  private isDivided = false;
  /** The highest index that any member has committed, and its term. */
  private committed = 0;
  private committedTerm = 0;

  onCommit(state: MemberState): void {
    if (state.commit <= this.committed) return;
    this.committed = state.commit;
    this.committedTerm = termOf(state.durable.log, state.commit);
  }

  onConfiguration(node: number, configuration: Configuration): void {
    this.active[node] = configuration;
    const [first, ...others] = this.active.flatMap((each) => (each?.members.length ? each : []));
    this.isDivided = others.some(
      (each) => each.index !== first?.index || !sameMembers(each.members, first.members),
    );
    this.onConditions();
  }

  onConditions(): void {
    for (const { node, state } of leadersIn(this.view)) this.check(node, state);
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
    this.checkUnder(own, node, end);
    if (!this.isDivided) return;
    for (let other = 0; other < this.active.length; other += 1) {
      if (this.active[other] === undefined) continue;
      const image = asImage(this.view.durable(other));
      if (image === undefined || !hasEntry(image, this.committed, this.committedTerm)) continue;
      const configuration = this.campaignConfigurationOf(other, image);
      if (configuration !== undefined && configuration.index !== own.index)
        this.checkUnder(configuration, node, end);
    }
  }

  /**
   * Returns the configuration with which a member would campaign. That is normally its active one. If the
   * member is in the middle of a step or crashed during one, its disk is ahead of its last visible state; it
   * will use the configuration on the disk, whether it completes the step or restarts.
   */
  private campaignConfigurationOf(node: number, image: Image): Configuration | undefined {
    const state = this.stateOf(node);
    return state?.durable === image ? this.active[node] : configurationsIn(image).at(-1);
  }

  /** Checks that fewer than a majority of a configuration's voters can vote before a lease ends, at the true time `end`. */
  private checkUnder({ members }: Configuration, node: number, end: number): void {
    const { view } = this;
    const unguarded = votersIn(members, (voter) => {
      const state = voter.id === node ? undefined : this.stateOf(voter.id);
      return isActiveAs(state, voter) && view.trueTimeOf(voter.id, guardEnd(state, this.context)) < end;
    });
    if (unguarded < majorityOf(members)) return;
    const guards = members
      .filter((member) => member.suffrage === 'voter' && member.id !== node)
      .map((member) => {
        const state = this.stateOf(member.id);
        if (state === undefined) return `${this.name(member.id)} is down`;
        const left = view.trueTimeOf(member.id, guardEnd(state, this.context)) - end;
        return `${this.name(member.id)} ${left < 0 ? `${-left} µs before` : `${left} µs after`} it`;
      });
    this.violate('lease-covered', node, {
      message: `The lease of ${this.name(node)} is not covered: a majority of {${describeMembers(members, this.view)}} may vote before it ends.`,
      expected: `a majority out of reach until the lease ends, in ${end - view.now} µs`,
      seen: `guards end: ${guards.join(', ')}`,
    });
  }
}

/**
 * Returns the local time until which a voter grants no vote. That is a heartbeat timeout after it last heard from the
 * leader of its term or started. For a leader, it counts from when it was elected or sent the last heartbeat
 * that a quorum acknowledged.
 */
export function guardEnd(state: MemberState, { options }: ClusterContext): number {
  const { role, heardAt } = state;
  const from = role.kind === 'leader' ? Math.max(role.quorumSentAt, role.electedAt) : heardAt;
  return from + options.heartbeatTimeout;
}
