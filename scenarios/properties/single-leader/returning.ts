import { leaseUntil } from '../../../core/raft/index.ts';
import { asMember, isBlank } from '../../raft-cluster/types.ts';
import type { Micros } from '../../../sim/index.ts';
import { entryWithin, leaderReturnsWithin, livenessIsJudged } from '../bounds.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { inheritedBacklog, describeMembers, lastIndexOf, takesPart } from '../log-reading.ts';
import type { Connectivity } from '../connectivity.ts';
import { majorityWorks } from './working-majority.ts';

/**
 * leader-returns: from any change of the conditions on, and while there is no other, some leader holds a lease within
 * the bound, all nodes that work both ways with it know it, and it has committed in its own term; provided that a
 * majority works (see {@link majorityWorks}).
 */
export class Returning {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly connectivity: Connectivity;
  private readonly bound: Micros;
  /** How long one entry takes at most. */
  private readonly perEntry: Micros;
  private readonly judged: boolean;
  /** When the present span began, and whether there has been a leader in it. */
  private since = 0;
  private found = false;
  /** Whether there was something to wait for at the time of the first look. */
  private waited = false;
  private waking = false;
  /** When the bound is over. */
  private due = 0;
  /** The last time for which a wake-up was asked. */
  private askedFor = -1;
  /** Up to where a majority held the leader's log when the bound was over last. */
  private replicated = 0;

  constructor(context: ClusterContext, view: View, report: Reporter, connectivity: Connectivity) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    this.bound = leaderReturnsWithin(context);
    this.perEntry = entryWithin(context);
    this.judged = livenessIsJudged(context);
  }

  /** The conditions, or a configuration, have changed: the bound runs anew. */
  begin(): void {
    if (!this.judged) return;
    // What is still held up on links that keep order is a change to come.
    this.since = Math.max(this.view.now, this.connectivity.clearFrom);
    this.found = false;
    this.waited = false;
    this.replicated = 0;
    this.due = this.since + this.bound;
    // For the first look: steps that change nothing a leader needs are not reported.
    this.report.wakeAt(this.since);
    this.waking = true;
  }

  /** Whether a leader is still being waited for. */
  get waiting(): boolean {
    return this.judged && !this.found;
  }

  /** Something has happened that may have made it true. */
  look(): void {
    if (this.view.now < this.since) return;
    const seen = this.leaderSeen();
    if (!seen) {
      this.waited = true;
      return;
    }
    this.found = true;
    if (this.waited) this.report.measure('leaderReturnsMs', Math.round((this.view.now - this.since) / 1000));
  }

  /** The bound may have begun, or be over. */
  wake(): void {
    if (!this.waking) return;
    if (!this.found) this.look();
    if (this.view.now < this.due) {
      this.wakeWhenDue();
      return;
    }
    this.waking = false;
    if (!majorityWorks(this.view, this.connectivity, this.since)) return;
    const backlog = this.found ? 0 : this.replicatedBacklog();
    if (backlog > 0) {
      this.waking = true;
      this.due = this.view.now + Math.min(this.bound, backlog * this.perEntry);
      this.wakeWhenDue();
      return;
    }
    this.report.exercise('leader-returns');
    if (this.found) return;
    this.report.violate('leader-returns', {
      node: null,
      message: `There is no leader that commits, although nothing has changed for ${this.view.now - this.since} µs and a majority works.`,
      expected: 'a leader with a lease, known to all that work with it, that commits',
      seen: this.describe(),
      since: this.since,
    });
  }

  private wakeWhenDue(): void {
    if (this.askedFor === this.due) return;
    this.askedFor = this.due;
    this.report.wakeAt(this.due);
  }

  private leaderSeen(): boolean {
    const { view } = this;
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = asMember(view.state(node));
      if (state === undefined || state.role.kind !== 'leader') continue;
      if (view.localClock(node) < leaseUntil(state) && this.isComplete(node, state)) return true;
    }
    return false;
  }

  /**
   * How many entries of earlier leaders a majority still lacks, while a leader makes progress with them; 0 if there is no
   * such leader, or if it has made none since the last look.
   */
  private replicatedBacklog(): number {
    const before = this.replicated;
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = asMember(this.view.state(node));
      if (state?.role.kind !== 'leader' || this.view.localClock(node) >= leaseUntil(state)) continue;
      const replicated = inheritedBacklog(state);
      if (replicated === null || replicated <= before) return 0;
      this.replicated = replicated;
      return state.role.firstIndex - replicated;
    }
    return 0;
  }

  /** Whether a leader has committed in its term, and all that work with it know it. */
  private isComplete(node: number, state: MemberState): boolean {
    if (state.role.kind !== 'leader' || state.commit < state.role.firstIndex) return false;
    for (const member of state.configuration.members) {
      if (member.id === node || !this.connectivity.heldSince('works', node, member.id, this.view.now))
        continue;
      const there = this.view.state(member.id);
      const peer = asMember(there);
      // A founder that has not been told of the founding is told later, and its configuration changes then.
      if (!takesPart(peer, member) || isBlank(there)) continue;
      if (peer.leader !== node || peer.durable.term !== state.durable.term) return false;
    }
    return true;
  }

  private describe(): string {
    const { view } = this;
    const seen: string[] = [];
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = asMember(view.state(node));
      if (state === undefined) continue;
      const leader = state.leader < 0 ? 'no leader' : `leader ${view.name(state.leader)}`;
      const { durable, commit, configuration } = state;
      const place = `term ${durable.term}, commit ${commit} of ${lastIndexOf(durable.log)}`;
      const members = `{${describeMembers(configuration.members, this.view)}} set at ${configuration.index}`;
      seen.push(`${view.name(node)}: ${state.role.kind}, ${place}, ${leader}, ${members}`);
    }
    return seen.join('; ');
  }
}
