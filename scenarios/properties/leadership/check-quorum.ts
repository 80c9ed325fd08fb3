import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { NodeAlarms, trueTimeOfPast } from '../tracking/alarms.ts';

/** The time by which a timer may fire late because clocks are read in whole microseconds. */
const ROUNDING = 1;

/**
 * Checks leader-steps-down (check-quorum; Raft dissertation, section 6.2): a leader whose last quorum contact
 * is older than the lease timeout steps down at its next heartbeat, by its own clock. A leader is exempt
 * while it is paused or waits for its disk, and must step down as soon as it continues.
 */
export class CheckQuorum {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly leaseTimeout: number;
  private readonly interval: number;
  /**
   * By node: the local time from which it has at least one heartbeat interval to step down. A configuration
   * change can make its quorum contact older at once.
   */
  private readonly graceFrom: number[] = [];
  /** The time of each leader's next check. */
  private readonly alarms: NodeAlarms;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.leaseTimeout = context.options.leaderLeaseTimeout;
    this.interval = context.options.heartbeatInterval;
    this.alarms = new NodeAlarms(view, report);
  }

  /** Schedules the first check of a new leader. */
  onElection(node: number): void {
    this.graceFrom[node] = this.view.localClock(node);
    this.alarms.setAfter(node, this.leaseTimeout + this.interval);
  }

  /** Counts leader-steps-down as exercised when a leader has stepped down without seeing a higher term. */
  onStepDown(): void {
    this.report.exercise('leader-steps-down');
  }

  /** Grants another heartbeat interval to a leader whose quorum contact has moved back in time. */
  onContactMovedBack(node: number): void {
    this.graceFrom[node] = this.view.localClock(node);
  }

  /** Checks each leader whose alarm has expired. */
  wake(): void {
    this.alarms.ring((node) => {
      const state = asMember(this.view.state(node));
      if (state?.role.kind === 'leader') this.check(node, state);
    });
  }

  private check(node: number, state: MemberState): void {
    const { view } = this;
    if (state.role.kind !== 'leader') return;
    const contactAt = Math.max(state.role.quorumSentAt, state.role.electedAt);
    const silentFor = view.localClock(node) - contactAt;
    const waited = view.localClock(node) - (this.graceFrom[node] ?? 0);
    const left = Math.max(this.leaseTimeout + this.interval - silentFor, this.interval - waited) + ROUNDING;
    if (left >= 0) {
      this.alarms.setAfter(node, left);
      return;
    }
    if (view.isPaused(node) || view.savingSince(node) >= 0) {
      this.alarms.setAfter(node, this.interval);
      return;
    }
    this.report.violate('leader-steps-down', {
      node,
      message: `${view.name(node)} still leads term ${state.durable.term}, although no quorum has responded to it for longer than check-quorum allows.`,
      expected: `no leader without quorum contact for more than ${this.leaseTimeout} µs at a heartbeat, of which there is one every ${this.interval} µs`,
      seen: `${silentFor} µs on its own clock since it sent what a quorum acknowledged, or was elected`,
      since: trueTimeOfPast(view, node, contactAt),
    });
  }
}
