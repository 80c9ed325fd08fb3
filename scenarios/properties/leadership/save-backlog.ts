import type { Micros } from '../../../sim/index.ts';
import { leaseSlack, longestTransit } from '../bounds.ts';
import type { MemberState } from '../cluster.ts';
import { isVoterIn } from '../tracking/log-reading.ts';
import { Checker } from '../checker.ts';

/**
 * Detects leader-voter pairs whose messages queue behind saves, which exempts them from leader-stays. A node
 * processes no input while it saves. If entries arrive faster than they are saved, heartbeats and responses
 * wait for all earlier saves: 16 messages in flight with one entry each, at 10 ms per save, take 160 ms. The
 * link is then healthy, but responses still miss their timeouts.
 *
 * Delays are measured in true time, from sending to processing, and not taken from the members' own state.
 */
export class SaveBacklog extends Checker {
  readonly deliversOf = ['append', 'append-response'];
  /** A heartbeat round waits at most three times: the heartbeat at the peer, the response at the leader, and its next timer. */
  private readonly maxDelay = longestTransit(this.context) + Math.floor(leaseSlack(this.context) / 3);
  /**
   * By ordered pair: the true time at which the last late message was processed. Unset if no message was
   * late.
   */
  private readonly lateAt: Micros[] = [];
  /** By node: the true time at which a leader last made it a voter. Unset if it has always been one. */
  private readonly voterSince: Micros[] = [];

  /** Records whether a message that is being processed now has waited too long. */
  onDeliver(from: number, to: number, _payload: unknown, sentAt: Micros): void {
    const { now } = this.view;
    if (now - sentAt > this.maxDelay) this.lateAt[from * this.view.nodeCount + to] = now;
  }

  /** Records the members that a leader's new configuration turns into voters. */
  onConfiguration(was: MemberState, { configuration, role }: MemberState): void {
    if (role.kind !== 'leader') return;
    for (const { id, incarnation, suffrage } of configuration.members) {
      if (suffrage !== 'voter' || isVoterIn(was.configuration, id, incarnation)) continue;
      this.voterSince[id] = this.view.now;
    }
  }

  /**
   * Returns whether messages between a leader and a voter have recently waited too long. Returns false if the
   * member became a voter after `from`, because a leader must not make itself depend on a member that lags.
   */
  isBacklogged(leader: number, voter: number, from: Micros): boolean {
    if ((this.voterSince[voter] ?? -1) > from) return false;
    const { now, nodeCount } = this.view;
    const outbound = this.lateAt[leader * nodeCount + voter] ?? -Infinity;
    const inbound = this.lateAt[voter * nodeCount + leader] ?? -Infinity;
    // A message that was late before that no longer affects the leader's quorum contact, which it checks at each heartbeat.
    const { heartbeatInterval, leaderLeaseTimeout } = this.context.options;
    return Math.max(outbound, inbound) >= now - leaderLeaseTimeout - 2 * heartbeatInterval;
  }
}
