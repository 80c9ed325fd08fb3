import { leaseUntil } from '../../../core/raft/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { MemberState } from '../cluster.ts';
import { isLeaderEndpoint } from '../leader-endpoint/expected-response.ts';
import { ClockTrust } from '../tracking/clock-trust.ts';

/**
 * Checks one-answer-200: at no instant do two nodes hold a valid lease, each by its own clock, and no node returns 200 on the
 * leader endpoint while another one holds a valid lease. A paused node's lease counts too.
 *
 * A lease is safe only if all clocks advance at nearly the same rate, so the rule is exempt (see {@link ClockTrust}):
 * a. while the clock of any member runs faster or slower than `clockDriftBound` allows;
 * b. while a node is suspended, that is, paused with its clock stopped. An ordinary pause is not exempt;
 * c. for two heartbeat timeouts after a or b has ended, because a lease that was measured with the faulty clock
 *    can last that long.
 */
export class LeaderRegistry extends Checker {
  private readonly trust = this.use(ClockTrust.of(this.context, this.view));
  /** The nodes that lead or campaign, including paused ones. Heartbeats cause no work unless there are two. */
  private readonly active = new Set<number>();
  /** The ids of the requests to the leader endpoint that have no response yet. */
  private readonly healthChecks = new Set<number>();

  /** Handles a change of a member's role or term. */
  onRoleChange(node: number, state: MemberState): void {
    if (state.role.kind === 'follower') return this.onStop(node);
    this.active.add(node);
    // Count a check if the node campaigns or leads while another node holds a lease.
    for (const holder of this.active)
      if (holder !== node && this.leaseLeft(holder) > 0) this.report.exercise('one-answer-200');
    this.onLeaseRenewal(node);
  }

  onStop(node: number): void {
    this.active.delete(node);
  }

  /** Checks a member whose lease may have started or been extended. */
  onLeaseRenewal(node: number): void {
    if (this.active.size > 1 && this.leaseLeft(node) > 0) this.checkOthers(node, false);
  }

  onRequest(_node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind === 'http' && isLeaderEndpoint(body)) this.healthChecks.add(id);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (this.healthChecks.delete(id) && body.kind === 'http-response' && body.status === 200)
      this.checkOthers(node, true);
  }

  private checkOthers(node: number, hasResponded: boolean): void {
    if (!this.trust.isTrusted) return;
    for (const other of this.active) {
      if (other === node) continue;
      this.report.exercise('one-answer-200');
      if (this.leaseLeft(other) <= 0) continue;
      const isPaused = this.view.isPaused(node) || this.view.isPaused(other);
      const overlap = isPaused ? 'both hold a lease by their own clocks' : 'would both return 200 now';
      this.violate('one-answer-200', node, {
        others: [other],
        message: hasResponded
          ? `${this.name(node)} returns 200 while ${this.name(other)} holds a lease.`
          : `${this.name(node)} and ${this.name(other)} ${overlap}.`,
        expected: 'at most one valid lease at any instant',
        seen: `${this.describe(node)}; ${this.describe(other)}`,
      });
    }
  }

  private leaseLeft(node: number): Micros {
    const state = this.stateOf(node);
    return state === undefined ? 0 : leaseUntil(state) - this.view.localClock(node);
  }

  private describe(node: number): string {
    return `${this.name(node)} in term ${this.stateOf(node)?.durable.term}, for ${this.leaseLeft(node)} µs more`;
  }
}
