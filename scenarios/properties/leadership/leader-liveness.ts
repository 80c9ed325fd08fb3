import { leaseUntil } from '../../../core/raft/index.ts';
import { asMember, isBlank } from '../../nodes/raft-cluster/types.ts';
import type { Micros } from '../../../sim/index.ts';
import { entryWithin, leaderReturnsWithin, livenessExemptions } from '../bounds.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { inheritedBacklog, describeMembers, lastIndexOf, isActiveAs } from '../tracking/log-reading.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import { hasWorkingMajority } from '../availability/majority.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';

/**
 * Checks leader-returns: within a bound after the last change of the conditions, some leader holds a lease,
 * has committed in its own term, and is known to all members that can exchange messages with it. The property
 * applies only if a majority is connected (see {@link hasWorkingMajority}) and the settings allow liveness to be
 * checked. The bound is extended while a leader makes progress with entries of earlier terms.
 */
export class LeaderLiveness {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly connectivity: Connectivity;
  private readonly bound: Micros;
  /** The maximum time to replicate and apply one entry. */
  private readonly perEntry: Micros;
  private readonly isChecked: boolean;
  /** The true time at which the current period of constant conditions begins. It can be in the future. */
  private since = 0;
  /**
   * Whether a leader has held a lease, committed in its term and been known to all reachable members since
   * the last change of a link, clock or node.
   */
  private hasLeader = false;
  /**
   * Whether some check since the last change of a link, clock or node found no leader, so that the wait for
   * one is worth measuring.
   */
  private hasWaited = false;
  private readonly waits: Waits;

  constructor(context: ClusterContext, view: View, report: Reporter, connectivity: Connectivity) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    this.waits = new Waits(view, report, connectivity);
    this.bound = leaderReturnsWithin(context);
    this.perEntry = entryWithin(context);
    const exemptions = livenessExemptions(context);
    this.isChecked = exemptions.length === 0;
    if (!this.isChecked) report.exempt?.('leader-returns', exemptions.join(', '));
  }

  /**
   * Restarts the time allowed for electing a leader, after a link, a clock, a node or a configuration has
   * changed.
   */
  restart(): void {
    if (!this.isChecked) return;
    // Delayed messages on ordered links are part of the change, so the period starts after them.
    this.since = Math.max(this.view.now, this.connectivity.clearFrom);
    this.hasLeader = false;
    this.hasWaited = false;
    this.waits.start(this.expectLeader(this.since), 0);
  }

  /**
   * Whether leader-returns applies now, and there has been no working leader since the last change of a link,
   * clock or node.
   */
  get isWaiting(): boolean {
    return this.isChecked && !this.hasLeader;
  }

  /**
   * Checks whether a leader now holds a lease, has committed in its term and is known to all reachable
   * members, and measures how long that took. Call it only while `isWaiting`, or the wait is measured twice.
   */
  check(): void {
    if (this.view.now < this.since) return;
    const seen = this.hasWorkingLeader();
    if (!seen) {
      this.hasWaited = true;
      return;
    }
    this.hasLeader = true;
    if (this.hasWaited)
      this.report.measure('leaderReturnsMs', Math.round((this.view.now - this.since) / 1000));
  }

  private *expectLeader(since: Micros): Wait {
    // Check at the start too, because the monitor is not called for steps that change nothing relevant.
    yield since;
    if (this.isWaiting) this.check();
    for (let time = this.bound, replicated = 0; time > 0;) {
      yield this.view.now + time;
      if (this.isWaiting) this.check();
      if (!hasWorkingMajority(this.view, this.connectivity, since)) return;
      const backlog = this.hasLeader ? null : this.backlogOfLeader();
      if (backlog === null || backlog.replicated <= replicated) break;
      replicated = backlog.replicated;
      time = Math.min(this.bound, backlog.left * this.perEntry);
    }
    this.report.exercise('leader-returns');
    if (this.hasLeader) return;
    this.report.violate('leader-returns', {
      node: null,
      message: `There is no leader that commits, although nothing has changed for ${this.view.now - this.since} µs and a majority is connected.`,
      expected: 'a leader with a lease, known to all members connected to it, that commits',
      seen: this.describe(),
      since: this.since,
    });
  }

  private hasWorkingLeader(): boolean {
    const { view } = this;
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = asMember(view.state(node));
      if (state === undefined || state.role.kind !== 'leader') continue;
      if (view.localClock(node) < leaseUntil(state) && this.isEstablished(node, state)) return true;
    }
    return false;
  }

  /** Returns up to which index a majority has a leader's entries of earlier terms, and how many it still lacks. */
  private backlogOfLeader(): { readonly replicated: number; readonly left: number } | null {
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = asMember(this.view.state(node));
      if (state?.role.kind !== 'leader' || this.view.localClock(node) >= leaseUntil(state)) continue;
      const replicated = inheritedBacklog(state);
      return replicated === null ? null : { replicated, left: state.role.firstIndex - replicated };
    }
    return null;
  }

  /**
   * Returns whether a leader has committed in its term and is known to all members that can exchange messages
   * with it.
   */
  private isEstablished(node: number, state: MemberState): boolean {
    if (state.role.kind !== 'leader' || state.commit < state.role.firstIndex) return false;
    for (const member of state.configuration.members) {
      if (member.id === node || !this.connectivity.heldSince('works', node, member.id, this.view.now))
        continue;
      const there = this.view.state(member.id);
      const peer = asMember(there);
      // An initial member that is still blank learns of the bootstrap later; its configuration then changes,
      // which restarts the bound.
      if (!isActiveAs(peer, member) || isBlank(there)) continue;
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
