import type { Input } from '../../../sim/index.ts';
import { leaseUntil } from '../../../core/raft/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { leadersAreSteady, longestRoundTrip } from '../bounds.ts';
import type { MemberState } from '../cluster.ts';
import { grantingNode } from '../tracking/granted-vote.ts';
import { configurationsIn, describeMembers, majorityOf, isVoterIn } from '../tracking/log-reading.ts';
import { SaveBacklog } from './save-backlog.ts';
import { isMajority } from '../availability/majority.ts';
import { Checker } from '../checker.ts';
import { leadersIn } from '../tracking/leaders.ts';

/**
 * Checks leader-stays: a running leader that has held a lease does not step down while it is in steady contact with the
 * same majority of each configuration in its log. Contact is steady after a lease and two heartbeat timeouts and rounds
 * without loss, a fault, or messages that wait behind saves. Such waits do not count for a voter that the leader has
 * just promoted.
 *
 * A leader is exempt if it transfers leadership, has forfeited its lease or is no longer a voter. It may be deposed by
 * a candidate that won its pre-vote (vote-guard checks those) or received TimeoutNow. A run is exempt if two heartbeats
 * do not fit into a lease, or its profile has any loss, a bandwidth limit or saves over 10 ms.
 */
export class SteadyLeadership extends Checker {
  readonly backlog = this.use(new SaveBacklog(this.context, this.view, this.report));
  /** By node: whether it has held a lease in its current term as leader. */
  private readonly hasHeldLease: boolean[] = [];
  /** By term: whether any of its candidates was entitled to depose a leader, by a won pre-vote or by TimeoutNow. */
  private readonly isEntitled = new Map<number, boolean>();

  onLeaseRenewal(node: number, state: MemberState): void {
    this.hasHeldLease[node] ||= leaseUntil(state) >= 0;
  }

  onEnd(): void {
    for (const { node } of leadersIn(this.view))
      if (this.hasHeldLease[node] === true) this.report.exercise('leader-stays');
  }

  /** Handles a change of a member's role or term. */
  onRoleChange(node: number, was: MemberState, now: MemberState, input: Input<ClusterTypes> | null): void {
    if (now.role.kind === 'candidate' || now.role.kind === 'leader') this.recordCandidacy(was, now, input);
    if (this.hasHeldLease[node] === true) this.checkLoss(node, was, now);
    this.hasHeldLease[node] = false;
  }

  onStart(node: number): void {
    this.hasHeldLease[node] = false;
  }

  private recordCandidacy(was: MemberState, now: MemberState, input: Input<ClusterTypes> | null): void {
    const { term } = now.durable;
    if (was.durable.term === term) return;
    if (this.hasHeldLease.includes(true)) this.report.exercise('leader-stays');
    const isTransfer = input?.kind === 'receive' && input.message.kind === 'timeout-now';
    const needed = majorityOf(now.configuration.members);
    let granted = 1;
    if (was.role.kind === 'pre-candidate') {
      granted = was.role.granted.length;
      const last = grantingNode(input, 'pre-vote', term);
      if (last >= 0 && !was.role.granted.includes(last)) granted += 1;
    }
    this.isEntitled.set(term, isTransfer || granted >= needed || this.isEntitled.get(term) === true);
  }

  private checkLoss(node: number, was: MemberState, now: MemberState): void {
    if (!leadersAreSteady(this.context) || was.role.kind !== 'leader') return;
    if (was.role.transfer !== null || was.role.leaseForfeited) return;
    if (!isVoterIn(was.configuration, node, was.durable.incarnation)) return;
    this.report.exercise('leader-stays');
    let reason = 'it stepped down by itself';
    if (now.durable.term > was.durable.term) {
      const isEntitled = this.isEntitled.get(now.durable.term);
      if (isEntitled === true) return;
      reason = `term ${now.durable.term}, ${isEntitled === undefined ? 'which has no known candidate' : 'whose candidate started its election without a majority of pre-votes'}`;
    }
    // After this time, no effect of an earlier fault can still reach the leader.
    const { heartbeatInterval, heartbeatTimeout, leaderLeaseTimeout } = this.context.options;
    const settlingTime =
      leaderLeaseTimeout + 2 * (heartbeatTimeout + heartbeatInterval + longestRoundTrip(this.context));
    const from = this.view.now - settlingTime;
    const isSteady = (voter: number): boolean =>
      this.connectivity.heldSince('steady', node, voter, from) &&
      !this.backlog.isBacklogged(node, voter, from);
    if (!configurationsIn(was.durable).every(({ members }) => isMajority(this.view, members, isSteady)))
      return;
    this.violate('leader-stays', node, {
      message: `${this.name(node)} loses its leadership in term ${was.durable.term}, although it was in steady contact with a majority of {${describeMembers(was.configuration.members, this.view)}} for ${settlingTime} µs.`,
      expected: 'it keeps leading, unless it transfers leadership or is removed',
      seen: reason,
    });
  }
}
