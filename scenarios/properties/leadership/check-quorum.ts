import type { Micros } from '../../../sim/index.ts';
import type { Wait } from '../time/waits.ts';
import { Checker } from '../checker.ts';

/**
 * Checks leader-steps-down (check-quorum; Raft dissertation, section 6.2): a leader whose last quorum contact
 * is older than the lease timeout steps down at its next heartbeat, by its own clock. Pauses and saves postpone that.
 */
export class CheckQuorum extends Checker {
  /** By node: the local time at which a configuration change has last made its quorum contact older. */
  private readonly movedBackAt: Micros[] = [];

  onElection(node: number): void {
    this.waits.start(this.expectStepDown(node), node);
  }

  /** Grants another heartbeat interval to a leader whose quorum contact has moved back in time. */
  onContactMovedBack(node: number): void {
    this.movedBackAt[node] = this.view.localClock(node);
  }

  private *expectStepDown(node: number): Wait {
    const { view, waits } = this;
    const { leaderLeaseTimeout: lease, heartbeatInterval: interval } = this.context.options;
    const contactAt = yield* waits.untilOverdue(node, lease + interval, () => {
      const role = this.stateOf(node)?.role;
      if (role?.kind !== 'leader') return null;
      return Math.max(role.quorumSentAt, role.electedAt, (this.movedBackAt[node] ?? 0) - lease);
    });
    if (contactAt === null) return;
    this.violate('leader-steps-down', node, {
      message: `${this.name(node)} still leads term ${this.stateOf(node)?.durable.term}, although no quorum has responded to it for longer than check-quorum allows.`,
      expected: `no leader without quorum contact for more than ${lease} µs at a heartbeat, of which there is one every ${interval} µs`,
      seen: `at least ${view.localClock(node) - contactAt} µs on its own clock since it sent what a quorum acknowledged, or was elected`,
      since: waits.trueTimeOfPast(node, contactAt),
    });
  }
}
