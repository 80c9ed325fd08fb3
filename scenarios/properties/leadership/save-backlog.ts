import type { Micros } from '../../../sim/index.ts';
import { leaseSlack, longestTransit } from '../bounds.ts';
import type { MemberState, View, ClusterContext } from '../cluster.ts';
import { isVoterIn } from '../tracking/log-reading.ts';

/**
 * Detects leader-voter pairs whose messages queue behind saves, which exempts them from leader-stays. A node
 * processes no input while it saves. If entries arrive faster than they are saved, heartbeats and responses
 * wait for all earlier saves: 16 messages in flight with one entry each, at 10 ms per save, take 160 ms. The
 * link is then healthy, but responses still miss their timeouts.
 *
 * Delays are measured in true time, from sending to processing, and not taken from the members' own state.
 */
export class SaveBacklog {
  private readonly view: View;
  private readonly transit: Micros;
  private readonly maxWait: Micros;
  private readonly window: Micros;
  /**
   * By ordered pair: the true time at which the last late message was processed. Unset if no message was
   * late.
   */
  private readonly lateAt: Micros[] = [];
  /** By node: the true time at which a leader last made it a voter. Unset if it has always been one. */
  private readonly voterSince: Micros[] = [];

  constructor(context: ClusterContext, view: View) {
    const { heartbeatInterval, leaderLeaseTimeout } = context.options;
    this.view = view;
    this.transit = longestTransit(context);
    // A heartbeat round waits at most three times: the heartbeat at the peer, the response at the leader, and
    // the leader's next timer.
    this.maxWait = Math.floor(leaseSlack(context) / 3);
    // A message that was late before this window no longer affects the leader's quorum contact, which it
    // checks at each heartbeat.
    this.window = leaderLeaseTimeout + 2 * heartbeatInterval;
  }

  /** Records whether a message that is being processed now has waited too long. */
  onDeliver(from: number, to: number, sentAt: Micros): void {
    const { now } = this.view;
    if (now - sentAt > this.transit + this.maxWait) this.lateAt[from * this.view.nodeCount + to] = now;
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
    return Math.max(outbound, inbound) >= now - this.window;
  }
}
