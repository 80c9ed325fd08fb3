import { leaseUntil } from '../../../core/raft/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClockTrust } from '../tracking/clock-trust.ts';
import type { MemberState, Reporter, View } from '../cluster.ts';

/**
 * Checks one-answer-200 among the nodes that currently lead or campaign. Heartbeats cause no work unless there are at
 * least two such nodes. The top of leadership.ts states the rule.
 */
export class LeaderRegistry {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly trust: ClockTrust;
  /** The nodes whose role is leader, candidate or pre-candidate, including paused ones. */
  private readonly active: number[] = [];

  constructor(view: View, report: Reporter, trust: ClockTrust) {
    this.view = view;
    this.report = report;
    this.trust = trust;
  }

  /** The nodes that currently lead or campaign. */
  get contenders(): readonly number[] {
    return this.active;
  }

  /** Handles a change of a member's role or term. */
  onRoleChange(node: number, state: MemberState): void {
    const at = this.active.indexOf(node);
    if (state.role.kind === 'follower') {
      if (at >= 0) this.active.splice(at, 1);
      return;
    }
    if (at < 0) this.active.push(node);
    // Count a check if the node campaigns or leads while another node holds a lease.
    for (const holder of this.active) {
      if (holder !== node && this.holdsLease(holder)) this.report.exercise('one-answer-200');
    }
    this.onLeaseRenewal(node, state);
  }

  onStop(node: number): void {
    const at = this.active.indexOf(node);
    if (at >= 0) this.active.splice(at, 1);
  }

  /** Checks that no other node holds a lease when a leader's lease may have started or been extended. */
  onLeaseRenewal(node: number, state: MemberState): void {
    if (this.active.length < 2 || state.role.kind !== 'leader' || !this.trust.isTrusted) return;
    if (this.view.localClock(node) >= leaseUntil(state)) return;
    for (const other of this.active) {
      if (other === node) continue;
      this.report.exercise('one-answer-200');
      if (this.holdsLease(other)) this.reportOverlap(node, other);
    }
  }

  /** Checks that no other node holds a lease when a member returns 200 on the leader endpoint. */
  onLeaderResponse(node: number): void {
    if (!this.trust.isTrusted) return;
    for (const other of this.active) {
      if (other === node) continue;
      this.report.exercise('one-answer-200');
      if (this.holdsLease(other)) this.reportOverlap(node, other, true);
    }
  }

  private holdsLease(node: number): boolean {
    const state = asMember(this.view.state(node));
    return state !== undefined && this.view.localClock(node) < leaseUntil(state);
  }

  private reportOverlap(node: number, other: number, hasResponded = false): void {
    const running = !this.view.isPaused(node) && !this.view.isPaused(other);
    const names = `${this.view.name(node)} and ${this.view.name(other)}`;
    this.report.violate('one-answer-200', {
      node,
      others: [other],
      message: hasResponded
        ? `${this.view.name(node)} returns 200 while ${this.view.name(other)} holds a lease.`
        : running
          ? `${names} would both return 200 now.`
          : `${names} both hold a lease by their own clocks.`,
      expected: 'at most one valid lease at any instant',
      seen: `${this.describe(node)}; ${this.describe(other)}`,
    });
  }

  private describe(node: number): string {
    const state = asMember(this.view.state(node));
    if (state === undefined) return `${this.view.name(node)} is down`;
    const left = leaseUntil(state) - this.view.localClock(node);
    return `${this.view.name(node)} in term ${state.durable.term}, for ${left} µs more`;
  }
}
