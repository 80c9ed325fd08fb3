/*
 * Leadership: the properties that support one-leader-per-term.
 *
 * RULE (one-answer-200)
 * At no instant do two nodes hold a valid lease, each by its own clock, and no node returns 200 on the leader
 * endpoint while another one holds a valid lease. A paused node's lease counts too.
 *
 * EXEMPTIONS
 * The rule is not checked while the clocks cannot be trusted, because a lease is safe only if the leader's clock
 * and the voters' clocks advance at nearly the same rate (see tracking/clock-trust.ts). That is the case:
 * a. while the clock of any member runs faster or slower than `clockDriftBound` allows;
 * b. while a node is suspended, that is, paused with its clock stopped. An ordinary pause is not exempt;
 * c. for two heartbeat timeouts after a or b has ended, because a lease that was measured with the faulty clock
 *    can last that long.
 *
 * ALGORITHM (leader-registry.ts)
 * The monitor keeps the set of nodes that lead or campaign. Whenever one of them gains or extends a lease, or a
 * node returns 200, it checks that no other node of the set holds a valid lease.
 *
 * SUPPORTING PROPERTIES
 * Each file starts with its own rule and exemptions.
 * - Why leases cannot overlap: lease-coverage.ts and vote-guard.ts.
 * - A leader that has lost contact is given up: check-quorum.ts and forgotten-leader.ts.
 * - There is a leader, and it stays: leader-liveness.ts, steady-leadership.ts and transfer-deadline.ts.
 */

import type { Input, Micros } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { ClockTrust } from '../tracking/clock-trust.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Payload,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { isLeaderEndpoint } from '../leader-endpoint/expected-response.ts';
import { SaveBacklog } from './save-backlog.ts';
import { ForgottenLeader } from './forgotten-leader.ts';
import { TransferDeadline } from '../transfers/transfer-deadline.ts';
import { LeaseCoverage } from './lease-coverage.ts';
import { LeaderRegistry } from './leader-registry.ts';
import { LeaderLiveness } from './leader-liveness.ts';
import { CheckQuorum } from './check-quorum.ts';
import { SteadyLeadership } from './steady-leadership.ts';
import { VoteGuard } from './vote-guard.ts';
import { declared } from '../declaration.ts';

/** The properties that {@link leadership} checks. */
const LEADERSHIP = declared({ tier: 'guarantee', subject: 'single-leader' }, [
  {
    id: 'one-answer-200',
    sentence:
      'At most one running node would return 200 on the leader endpoint, and at most one lease is valid by its owner’s clock, paused owners included.',
    requirements: ['C4', 'S0.7', 'S3.5'],
    kind: 'always',
  },
  {
    id: 'lease-covered',
    tier: 'lemma',
    sentence:
      'While a lease is valid, the voters that will grant no vote before it ends intersect every quorum of each configuration that is active at an electable member.',
    requirements: ['C4', 'S0.7'],
    kind: 'always',
  },
  {
    id: 'vote-guard',
    tier: 'lemma',
    sentence:
      'Until the vote guard has passed since it heard from a leader or started, a voter grants no vote and no pre-vote, not even to itself, except in the term that a leader announced with TimeoutNow. With `voteGuard: known-leader`, it also grants none to a candidate while it knows another leader.',
    requirements: ['C4', 'S0.7'],
    kind: 'always',
  },
  {
    id: 'transfer-ends',
    sentence:
      'A leadership transfer completes or fails within an election timeout, and the requester learns the result; a leader that has sent TimeoutNow and is not succeeded steps down.',
    requirements: ['C4', 'S0.7'],
    kind: 'always',
  },
  {
    id: 'leader-returns',
    sentence:
      'While nothing changes and a majority of the configuration in force is connected, a leader holds a lease and commits within the bound, and all members that are connected to it know it.',
    requirements: ['C4', 'S0.7'],
    kind: 'eventually',
  },
  {
    id: 'leader-stays',
    sentence:
      'A leader in steady contact with a majority keeps leading unless it transfers leadership, is removed, or is deposed by a candidate that had won its pre-vote or received TimeoutNow.',
    requirements: ['C4', 'S0.7'],
    kind: 'always',
  },
  {
    id: 'leader-forgotten',
    subject: 'leaderless-warning',
    sentence:
      'A member that has heard nothing from its leader for three heartbeat timeouts by its own clock knows no leader, unless it is paused or waits for its disk.',
    requirements: ['C4', 'S0.7'],
    kind: 'always',
  },
  {
    id: 'leader-steps-down',
    tier: 'lemma',
    sentence:
      'A leader without quorum contact for longer than the lease timeout steps down by its next heartbeat, by its own clock, unless it is paused or waits for its disk.',
    requirements: ['C4', 'S0.7'],
    kind: 'always',
  },
]);

type State = ClusterTypes['State'];

/** Returns the family of properties that ensure a single leader (requirements C4 and S0.7). */
export function leadership(context: ClusterContext): ClusterFamily {
  return {
    name: 'leadership',
    properties: LEADERSHIP,
    monitor: (view, report) => new LeadershipMonitor(context, view, report),
  };
}

/**
 * Detects what a step has changed, by comparing references, and notifies the checkers concerned.
 *
 * `Monitor` in sim/checks/property/property.ts documents the hooks, their filters and `parts`. The checkers are not
 * parts, so they get only the calls that this class makes. To add one, list its property in `LEADERSHIP`,
 * construct it here, forward the hooks that it needs, and widen the filters if they exclude its events.
 *
 * Two checkers hold state that others use: `tenure` reads `backlog`, and `leaders.contenders` supplies the
 * nodes for `checkLeases` and `tenure.end`. Apart from that, the order among checkers decides only which
 * property is reported if one event violates several (see `Reporter.violate`).
 */
class LeadershipMonitor implements ClusterMonitor {
  /** Defined in scenarios/nodes/raft-cluster/state-parts.ts. `contact` adds the steps that only renew a lease. */
  readonly stepsOf = ['raft', 'contact'];
  /** The kinds that `guard` needs, from `payloadKinds` in scenarios/nodes/raft-cluster/digest.ts. */
  readonly sendsOf = ['vote-response', 'timeout-now'];
  /** The kinds whose delay `backlog` measures. It ignores the payload, so a further kind would count too. */
  readonly deliversOf = ['append', 'append-response'];
  private readonly view: View;
  /** The connectivity and the clock trust, which are shared with other families and read by the checkers. */
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly leaders: LeaderRegistry;
  private readonly coverage: LeaseCoverage;
  private readonly guard: VoteGuard;
  private readonly liveness: LeaderLiveness;
  private readonly backlog: SaveBacklog;
  private readonly tenure: SteadyLeadership;
  private readonly transfers: TransferDeadline;
  private readonly checkQuorum: CheckQuorum;
  private readonly forgottenLeader: ForgottenLeader;
  /** The ids of the requests to the leader endpoint that have no response yet. */
  private readonly leaderChecks = new Set<number>();

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const guard = context.options.heartbeatTimeout;
    this.view = view;
    this.connectivity = Connectivity.of(context, view);
    const trust = ClockTrust.of(context, view);
    this.parts = [this.connectivity, trust];
    this.leaders = new LeaderRegistry(view, report, trust);
    this.coverage = new LeaseCoverage(view, report, trust, guard);
    this.guard = new VoteGuard(view, report, guard);
    this.liveness = new LeaderLiveness(context, view, report, this.connectivity);
    this.backlog = new SaveBacklog(context, view);
    this.tenure = new SteadyLeadership(context, view, report, this.connectivity, this.backlog);
    this.transfers = new TransferDeadline(context, view, report);
    this.checkQuorum = new CheckQuorum(context, view, report);
    this.forgottenLeader = new ForgottenLeader(context, view, report);
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const now = asMember(after);
    if (now === undefined || before === after) return;
    const was = asMember(before);
    // The commit index decides who is electable, so it is recorded before the leases are checked.
    if (was === undefined || was.commit !== now.commit) this.coverage.onCommit(now);
    if (was === undefined || was.configuration !== now.configuration) {
      this.coverage.onConfiguration(node, now.configuration);
      if (was !== undefined) this.backlog.onConfiguration(was, now);
      this.liveness.restart();
      this.checkLeases();
    }
    if (was !== undefined && was.leader !== now.leader) this.forgottenLeader.onLeaderChange(node, now);
    if (was !== undefined && (was.role !== now.role || was.durable !== now.durable)) {
      const hasVoteOrTermChanged =
        was.durable.vote !== now.durable.vote || was.durable.term !== now.durable.term;
      if (hasVoteOrTermChanged || was.role.kind !== now.role.kind) this.guard.onStep(node, was, now, input);
    }
    if (was === undefined || was.role !== now.role || was.durable.term !== now.durable.term) {
      this.onRoleChange(node, was, now, input);
    }
    if (this.liveness.isWaiting) this.liveness.check();
  }

  onSend(from: number, to: number, payload: Payload): void {
    this.guard.onSend(from, to, payload);
  }

  onDeliver(from: number, to: number, _payload: Payload, sentAt: Micros): void {
    this.backlog.onDeliver(from, to, sentAt);
  }

  onRequest(_node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind === 'http' && isLeaderEndpoint(body)) this.leaderChecks.add(id);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    this.transfers.onResponse(id);
    if (!this.leaderChecks.delete(id)) return;
    if (body.kind === 'http-response' && body.status === 200) this.leaders.onLeaderResponse(node);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'transfer-started') this.transfers.onTransferLogged(node);
  }

  onStart(node: number): void {
    this.guard.onStart(node);
  }

  onStop(node: number): void {
    this.leaders.onStop(node);
  }

  onConditions(): void {
    this.liveness.restart();
    this.checkLeases();
  }

  onEnd(): void {
    this.tenure.end(this.leaders.contenders);
  }

  /**
   * Handles a new role object: either a transition to another role or term, or a leader's new quorum contact
   * or transfer.
   */
  private onRoleChange(
    node: number,
    was: MemberState | undefined,
    now: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    const before = was?.role;
    const after = now.role;
    if (before === undefined || before.kind !== after.kind || was?.durable.term !== now.durable.term) {
      this.tenure.onRoleChange(node, was, now, input);
      this.leaders.onRoleChange(node, now);
      if (after.kind === 'leader') {
        this.coverage.check(node, now);
        this.checkQuorum.onElection(node);
      } else if (before?.kind === 'leader' && was?.durable.term === now.durable.term) {
        this.checkQuorum.onStepDown();
      }
      return;
    }
    if (after.kind !== 'leader' || before.kind !== 'leader') return;
    if (before.quorumSentAt !== after.quorumSentAt) {
      this.tenure.onLeaseRenewal(node, now);
      this.leaders.onLeaseRenewal(node, now);
      this.coverage.check(node, now);
      if (after.quorumSentAt < before.quorumSentAt) this.checkQuorum.onContactMovedBack(node);
    }
    // The response that renews a lease can also start or advance a transfer.
    if (before.transfer !== after.transfer) this.transfers.onTransferChange(node, was, now);
  }

  /** Checks lease-covered for every leader after a change of clocks, nodes or configurations. */
  private checkLeases(): void {
    for (const node of this.leaders.contenders) {
      const state = asMember(this.view.state(node));
      if (state?.role.kind === 'leader') this.coverage.check(node, state);
    }
  }
}
