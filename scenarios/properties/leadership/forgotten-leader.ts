import { asMember } from '../../nodes/raft-cluster/types.ts';
import { leaderMissedWithin } from '../bounds.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { NodeAlarms, trueTimeOfPast } from '../tracking/alarms.ts';

/**
 * Checks leader-forgotten: a member that has heard nothing from its leader for three heartbeat timeouts, by
 * its own clock, no longer knows a leader. The leaderless warning depends on this. A member is exempt while
 * it is paused or waits for its disk, because it cannot process its timer then.
 */
export class ForgottenLeader {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly timeout: number;
  private readonly recheckInterval: number;
  private readonly slack: number;
  /** The time of each member's next check. An alarm is set only for members that follow another node. */
  private readonly alarms: NodeAlarms;
  /**
   * By node, in local time: the start (`savingSince`) and the end (`savedAt`) of its last uninterrupted
   * series of saves.
   */
  private readonly savingSince: number[] = [];
  private readonly savedAt: number[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const { heartbeatInterval } = context.options;
    this.view = view;
    this.report = report;
    this.timeout = leaderMissedWithin(context.options);
    this.recheckInterval = heartbeatInterval + 4 * context.profile.disk.latency[1];
    // The timer may have to wait for saves.
    this.slack = 10_000 + 4 * context.profile.disk.latency[1];
    this.alarms = new NodeAlarms(view, report);
  }

  /** Handles a change of the leader that a member knows. */
  onLeaderChange(node: number, state: MemberState): void {
    if (state.leader < 0) this.report.exercise('leader-forgotten');
    else if (state.leader !== node && !this.alarms.isSet(node))
      this.alarms.setAfter(node, this.timeout + this.slack);
  }

  onSaving(node: number): void {
    const now = this.view.localClock(node);
    if (now !== this.savedAt[node]) this.savingSince[node] = now;
  }

  onDurable(node: number): void {
    this.savedAt[node] = this.view.localClock(node);
  }

  /** Checks each follower whose alarm has expired. */
  wake(): void {
    this.alarms.ring((node) => {
      const state = asMember(this.view.state(node));
      if (state !== undefined && state.leader >= 0 && state.leader !== node) this.check(node, state);
    });
  }

  private check(node: number, state: MemberState): void {
    const { view } = this;
    // A timer that a message restarts begins to run only when the saves of the same step are durable.
    const wasDelayedBySave = (this.savingSince[node] ?? Infinity) <= state.heardAt;
    const since = wasDelayedBySave ? Math.max(state.heardAt, this.savedAt[node] ?? 0) : state.heardAt;
    const silentFor = view.localClock(node) - since;
    if (silentFor <= this.timeout + this.slack) {
      this.alarms.setAfter(node, this.timeout + this.slack - silentFor);
      return;
    }
    if (view.isPaused(node) || view.savingSince(node) >= 0) {
      this.alarms.setAfter(node, this.recheckInterval);
      return;
    }
    this.report.violate('leader-forgotten', {
      node,
      others: [state.leader],
      message: `${view.name(node)} still follows ${view.name(state.leader)} in term ${state.durable.term}.`,
      expected: `no known leader after ${this.timeout} µs without a message from it`,
      seen: `${silentFor} µs on its own clock since the last message`,
      since: trueTimeOfPast(view, node, since),
    });
  }
}
