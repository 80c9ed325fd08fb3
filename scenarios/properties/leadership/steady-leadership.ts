import type { Input } from '../../../sim/index.ts';
import { leaseUntil } from '../../../core/raft/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { leadersAreSteady, longestRoundTrip } from '../bounds.ts';
import type { Configuration, MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { grantingNode } from '../tracking/granted-vote.ts';
import { configurationsIn, describeMembers, majorityOf, isVoterIn } from '../tracking/log-reading.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import type { SaveBacklog } from './save-backlog.ts';
import { isMajority } from '../availability/majority.ts';

/**
 * Whether a candidate was entitled to depose a leader, by a won pre-vote or by TimeoutNow. The value for one
 * that was not entitled appears in the violation message.
 */
type Candidacy = 'legal' | 'without a majority of pre-votes';

/**
 * Checks leader-stays: a running leader that has held a lease does not step down while it is in steady
 * contact with the same majority of each configuration in its log.
 *
 * A leader is exempt if it transfers leadership or is no longer a voter. It may be deposed by a candidate
 * that won its pre-vote (vote-guard checks those pre-votes) or received TimeoutNow. A voter whose messages
 * wait for a backlog of saves does not count as steady, unless the leader has just made it a voter.
 */
export class SteadyLeadership {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly connectivity: Connectivity;
  private readonly backlog: SaveBacklog;
  /**
   * The time for which a majority must have been steady, so that no effect of an earlier fault can still
   * reach the leader.
   */
  private readonly settlingTime: number;
  /** Whether the settings and the profile allow a leader to keep its lease, so that the property applies. */
  private readonly isChecked: boolean;
  /** By node: whether it has held a lease in its current term as leader. */
  private readonly hasHeldLease: boolean[] = [];
  /** The candidacies by term. The map grows only with the number of elections. */
  private readonly candidacies = new Map<number, Candidacy>();

  constructor(
    context: ClusterContext,
    view: View,
    report: Reporter,
    connectivity: Connectivity,
    backlog: SaveBacklog,
  ) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    this.backlog = backlog;
    const { heartbeatInterval, heartbeatTimeout, leaderLeaseTimeout } = context.options;
    this.settlingTime =
      leaderLeaseTimeout + 2 * heartbeatTimeout + 2 * heartbeatInterval + 2 * longestRoundTrip(context);
    this.isChecked = leadersAreSteady(context);
  }

  /** Records that a leader has held a lease. */
  onLeaseRenewal(node: number, state: MemberState): void {
    if (this.hasHeldLease[node] === true || leaseUntil(state) < 0) return;
    this.hasHeldLease[node] = true;
  }

  /**
   * Counts leader-stays as exercised, at the end of the run, for each leader that has held a lease and still
   * leads.
   */
  end(leaders: readonly number[]): void {
    for (const node of leaders) if (this.hasHeldLease[node] === true) this.report.exercise('leader-stays');
  }

  /** Handles a change of a member's role or term. */
  onRoleChange(
    node: number,
    was: MemberState | undefined,
    now: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    if (was !== undefined) {
      if (now.role.kind === 'candidate' || now.role.kind === 'leader') this.recordCandidacy(was, now, input);
      if (was.role.kind === 'leader') this.checkLoss(node, was, now);
    }
    this.hasHeldLease[node] = false;
  }

  /**
   * Records whether a new candidacy is entitled to depose a leader, and counts a check if there is an
   * established leader.
   */
  private recordCandidacy(was: MemberState, now: MemberState, input: Input<ClusterTypes> | null): void {
    const { term } = now.durable;
    if (was.durable.term === term) return;
    if (this.hasHeldLease.includes(true)) this.report.exercise('leader-stays');
    const isTransfer = input !== null && input.kind === 'receive' && input.message.kind === 'timeout-now';
    const needed = majorityOf(now.configuration.members);
    let granted = 1;
    if (was.role.kind === 'pre-candidate') {
      granted = was.role.granted.length;
      const last = grantingNode(input, 'pre-vote', term);
      if (last >= 0 && !was.role.granted.includes(last)) granted += 1;
    }
    if (isTransfer || granted >= needed) this.candidacies.set(term, 'legal');
    else if (!this.candidacies.has(term)) this.candidacies.set(term, 'without a majority of pre-votes');
  }

  private checkLoss(node: number, was: MemberState, now: MemberState): void {
    if (!this.isChecked || this.hasHeldLease[node] !== true || was.role.kind !== 'leader') return;
    if (was.role.transfer !== null || was.role.leaseForfeited) return;
    if (!isVoterIn(was.configuration, node, was.durable.incarnation)) return;
    this.report.exercise('leader-stays');
    let reason = 'it stepped down by itself';
    if (now.durable.term > was.durable.term) {
      const candidacy = this.candidacies.get(now.durable.term);
      if (candidacy === 'legal') return;
      reason = `term ${now.durable.term}, ${candidacy === undefined ? 'which has no known candidate' : `whose candidate started its election ${candidacy}`}`;
    }
    const from = this.view.now - this.settlingTime;
    for (const configuration of configurationsIn(was.durable)) {
      if (!this.hasSteadyMajority(node, configuration, from)) return;
    }
    const { view } = this;
    this.report.violate('leader-stays', {
      node,
      message: `${view.name(node)} loses its leadership in term ${was.durable.term}, although it was in steady contact with a majority of {${describeMembers(was.configuration.members, this.view)}} for ${this.settlingTime} µs.`,
      expected: 'it keeps leading, unless it transfers leadership or is removed',
      seen: reason,
    });
  }

  private hasSteadyMajority(leader: number, configuration: Configuration, from: number): boolean {
    const isSteady = (node: number): boolean =>
      this.connectivity.heldSince('steady', leader, node, from) &&
      !this.backlog.isBacklogged(leader, node, from);
    return isMajority(this.view, configuration.members, isSteady);
  }
}
