import { asMember } from '../../raft-cluster/types.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { NodeAlarms } from '../alarms.ts';

/** Clocks are read in whole microseconds: a timer may fire up to one late. */
const ROUNDING = 1;

/**
 * leader-steps-down (check-quorum; dissertation, 6.2): a leader whose last contact with a quorum was longer ago than the
 * lease timeout steps down at its next heartbeat, by its own clock. A leader that is paused or waits for its disk does
 * so as soon as it goes on, before the next check.
 */
export class SteppingDown {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly patience: number;
  private readonly interval: number;
  /** Own clock from which the next heartbeat counts at the earliest: another configuration may have made contact older. */
  private readonly from: number[] = [];
  /** When each leader is looked at next. */
  private readonly alarms: NodeAlarms;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.patience = context.options.leaderLeaseTimeout;
    this.interval = context.options.heartbeatInterval;
    this.alarms = new NodeAlarms(view, report);
  }

  /** A member has become leader. */
  elected(node: number): void {
    this.from[node] = this.view.localClock(node);
    this.alarms.setAfter(node, this.patience + this.interval);
  }

  /** A leader steps down by itself. */
  gaveUp(): void {
    this.report.exercise('leader-steps-down');
  }

  /** What a leader knows of its contact has become older. */
  older(node: number): void {
    this.from[node] = this.view.localClock(node);
  }

  /** A leader may be overdue. */
  wake(): void {
    this.alarms.ring((node) => {
      const state = asMember(this.view.state(node));
      if (state?.role.kind === 'leader') this.look(node, state);
    });
  }

  private look(node: number, state: MemberState): void {
    const { view } = this;
    if (state.role.kind !== 'leader') return;
    const silentFor = view.localClock(node) - Math.max(state.role.quorumSentAt, state.role.electedAt);
    const waited = view.localClock(node) - (this.from[node] ?? 0);
    const left = Math.max(this.patience + this.interval - silentFor, this.interval - waited) + ROUNDING;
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
      expected: `no leader without quorum contact for more than ${this.patience} µs at a heartbeat, of which there is one every ${this.interval} µs`,
      seen: `${silentFor} µs on its own clock since it sent what a quorum acknowledged, or was elected`,
    });
  }
}
