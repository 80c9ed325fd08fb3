import type { Micros } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { leaderMissedWithin } from '../bounds.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';

/**
 * Checks leader-forgotten: a member that has heard nothing from its leader for three heartbeat timeouts, by
 * its own clock, no longer knows a leader. The leaderless warning depends on this.
 */
export class ForgottenLeader {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly timeout: Micros;
  private readonly waits: Waits;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.timeout = leaderMissedWithin(context.options);
    this.waits = new Waits(view, report, Connectivity.of(context, view));
  }

  /** Handles a change of the leader that a member knows. */
  onLeaderChange(node: number, { leader }: MemberState): void {
    if (leader < 0) this.report.exercise('leader-forgotten');
    else if (leader !== node) this.waits.start(this.expectForgetting(node, leader), node);
  }

  private *expectForgetting(node: number, leader: number): Wait {
    const { view, waits } = this;
    const heardAt = yield* waits.untilOverdue(node, this.timeout, () => {
      const state = asMember(view.state(node));
      return state?.leader === leader ? state.heardAt : null;
    });
    if (heardAt === null) return;
    this.report.violate('leader-forgotten', {
      node,
      others: [leader],
      message: `${view.name(node)} still follows ${view.name(leader)} in term ${asMember(view.state(node))?.durable.term}.`,
      expected: `no known leader after ${this.timeout} µs without a message from it`,
      seen: `${view.localClock(node) - heardAt} µs on its own clock since the last message`,
      since: waits.trueTimeOfPast(node, heardAt),
    });
  }
}
