import { leaderMissedWithin } from '../bounds.ts';
import type { MemberState } from '../cluster.ts';
import type { Wait } from '../time/waits.ts';
import { Checker } from '../checker.ts';

/**
 * Checks leader-forgotten: a member that has heard nothing from its leader for three heartbeat timeouts, by
 * its own clock, no longer knows a leader. Pauses and saves postpone that. The leaderless warning depends on this.
 */
export class ForgottenLeader extends Checker {
  /** Handles a change of the leader that a member knows. */
  onLeaderChange(node: number, { leader }: MemberState): void {
    if (leader < 0) this.report.exercise('leader-forgotten');
    else if (leader !== node) this.waits.start(this.expectForgetting(node, leader), node);
  }

  private *expectForgetting(node: number, leader: number): Wait {
    const { view, waits } = this;
    const timeout = leaderMissedWithin(this.context.options);
    const heardAt = yield* waits.untilOverdue(node, timeout, () => {
      const state = this.stateOf(node);
      return state?.leader === leader ? state.heardAt : null;
    });
    if (heardAt === null) return;
    this.violate('leader-forgotten', node, {
      others: [leader],
      message: `${this.name(node)} still follows ${this.name(leader)} in term ${this.stateOf(node)?.durable.term}.`,
      expected: `no known leader after ${timeout} µs without a message from it`,
      seen: `${view.localClock(node) - heardAt} µs on its own clock since the last message`,
      since: waits.trueTimeOfPast(node, heardAt),
    });
  }
}
