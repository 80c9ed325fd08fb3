import { asMember } from '../../raft-cluster/types.ts';
import { leaderMissedWithin } from '../bounds.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { NodeAlarms } from '../alarms.ts';

/**
 * leader-forgotten: a member that has heard nothing of its leader for three heartbeat timeouts, by its own clock, knows
 * none any more; that is when it says so. Who is paused, or waits for its disk, can do nothing.
 */
export class ForgottenLeader {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly patience: number;
  private readonly again: number;
  private readonly slack: number;
  /** When each member is looked at next; not set for who knows no leader but itself. */
  private readonly alarms: NodeAlarms;
  /** When each member began its last saves without a break between them, and when they were done, by its own clock. */
  private readonly savingSince: number[] = [];
  private readonly savedAt: number[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const { heartbeatInterval } = context.options;
    this.view = view;
    this.report = report;
    this.patience = leaderMissedWithin(context.options);
    this.again = heartbeatInterval + 4 * context.profile.disk.latency[1];
    // The timer may have to wait for saves.
    this.slack = 10_000 + 4 * context.profile.disk.latency[1];
    this.alarms = new NodeAlarms(view, report);
  }

  /** Whom a member takes for leader has changed. */
  changed(node: number, state: MemberState): void {
    if (state.leader < 0) this.report.exercise('leader-forgotten');
    else if (state.leader !== node && !this.alarms.isSet(node))
      this.alarms.setAfter(node, this.patience + this.slack);
  }

  saving(node: number): void {
    const now = this.view.localClock(node);
    if (now !== this.savedAt[node]) this.savingSince[node] = now;
  }

  saved(node: number): void {
    this.savedAt[node] = this.view.localClock(node);
  }

  /** A node may be overdue. */
  wake(): void {
    this.alarms.ring((node) => {
      const state = asMember(this.view.state(node));
      if (state !== undefined && state.leader >= 0 && state.leader !== node) this.look(node, state);
    });
  }

  private look(node: number, state: MemberState): void {
    const { view } = this;
    // The timer that a message sets runs only once what the same step saves is durable.
    const heldUp = (this.savingSince[node] ?? Infinity) <= state.heardAt;
    const since = heldUp ? Math.max(state.heardAt, this.savedAt[node] ?? 0) : state.heardAt;
    const silentFor = view.localClock(node) - since;
    if (silentFor <= this.patience + this.slack) {
      this.alarms.setAfter(node, this.patience + this.slack - silentFor);
      return;
    }
    if (view.isPaused(node) || view.savingSince(node) >= 0) {
      this.alarms.setAfter(node, this.again);
      return;
    }
    this.report.violate('leader-forgotten', {
      node,
      others: [state.leader],
      message: `${view.name(node)} still follows ${view.name(state.leader)} in term ${state.durable.term}.`,
      expected: `no known leader after ${this.patience} µs without a message from it`,
      seen: `${silentFor} µs on its own clock since the last message`,
    });
  }
}
