import type { Input } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { Checker, familyOf } from '../checker.ts';
import type { MemberState } from '../cluster.ts';
import { always, declared, eventually } from '../declaration.ts';
import { TransferDeadline } from '../transfers/transfer-deadline.ts';
import { CheckQuorum } from './check-quorum.ts';
import { ForgottenLeader } from './forgotten-leader.ts';
import { LeaderLiveness } from './leader-liveness.ts';
import { LeaderRegistry } from './leader-registry.ts';
import { LeaseCoverage } from './lease-coverage.ts';
import { SteadyLeadership } from './steady-leadership.ts';
import { VoteGuard } from './vote-guard.ts';

const LEADERSHIP = declared({ tier: 'guarantee', subject: 'single-leader' }, [
  always(
    'one-answer-200',
    'At most one running node would return 200 on the leader endpoint, and at most one lease is valid by its owner’s clock, paused owners included.',
    ['C4', 'S0.7', 'S3.5'],
  ),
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
  always(
    'transfer-ends',
    'A leadership transfer completes or fails within an election timeout, and the requester learns the result; a leader that has sent TimeoutNow and is not succeeded steps down.',
  ),
  eventually(
    'leader-returns',
    'While nothing changes and a majority of the configuration in force is connected, a leader holds a lease and commits within the bound, and all members that are connected to it know it.',
  ),
  always(
    'leader-stays',
    'A leader in steady contact with a majority keeps leading unless it transfers leadership, is removed, or is deposed by a candidate that had won its pre-vote or received TimeoutNow.',
  ),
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

/**
 * Detects what a step has changed, by comparing references, and notifies the checkers concerned. They get all other events
 * through their own hooks. Each begins with its rule and its exemptions:
 *
 * - Leases do not overlap: leader-registry.ts. Why they cannot: lease-coverage.ts and vote-guard.ts.
 * - A leader that has lost contact is given up: check-quorum.ts and forgotten-leader.ts.
 * - There is a leader, and it stays: leader-liveness.ts, steady-leadership.ts and transfer-deadline.ts.
 */
class LeadershipMonitor extends Checker {
  /** Defined in scenarios/nodes/raft-cluster/state-parts.ts. `contact` adds the steps that only renew a lease. */
  readonly stepsOf = ['raft', 'contact'];
  private readonly leaders = this.part(LeaderRegistry);
  private readonly coverage = this.part(LeaseCoverage);
  private readonly guard = this.part(VoteGuard);
  private readonly liveness = this.part(LeaderLiveness);
  private readonly tenure = this.part(SteadyLeadership);
  private readonly transfers = this.part(TransferDeadline);
  private readonly checkQuorum = this.part(CheckQuorum);
  private readonly forgottenLeader = this.part(ForgottenLeader);

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const now = asMember(after);
    if (now === undefined || before === after) return;
    const was = asMember(before);
    // The commit index decides who is electable, so it is recorded before the leases are checked.
    if (was?.commit !== now.commit) this.coverage.onCommit(now);
    if (was?.configuration !== now.configuration) {
      this.coverage.onConfiguration(node, now.configuration);
      if (was !== undefined) this.tenure.backlog.onConfiguration(was, now);
      this.liveness.onConditions();
    }
    if (was !== undefined) this.onChange(node, was, now, input);
    else if (now.role.kind === 'leader') {
      // Only a bug starts a member as a leader.
      this.leaders.onRoleChange(node, now);
      this.checkQuorum.onElection(node);
    }
    this.liveness.check();
  }

  private onChange(
    node: number,
    was: MemberState,
    now: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    const before = was.role;
    const after = now.role;
    const isSameTerm = was.durable.term === now.durable.term;
    const isNewRole = before.kind !== after.kind || !isSameTerm;
    if (was.leader !== now.leader) this.forgottenLeader.onLeaderChange(node, now);
    if (isNewRole || was.durable.vote !== now.durable.vote) this.guard.onVoteChange(node, was, now, input);
    if (isNewRole) {
      this.tenure.onRoleChange(node, was, now, input);
      this.leaders.onRoleChange(node, now);
      if (after.kind === 'leader') {
        this.coverage.check(node, now);
        this.checkQuorum.onElection(node);
      } else if (before.kind === 'leader' && isSameTerm) this.report.exercise('leader-steps-down');
    } else if (after.kind === 'leader' && before.kind === 'leader') {
      if (before.quorumSentAt !== after.quorumSentAt) {
        this.tenure.onLeaseRenewal(node, now);
        this.leaders.onLeaseRenewal(node);
        this.coverage.check(node, now);
        if (after.quorumSentAt < before.quorumSentAt) this.checkQuorum.onContactMovedBack(node);
      }
      // The response that renews a lease can also start or advance a transfer.
      if (before.transfer !== after.transfer) this.transfers.onTransferChange(node, was, now);
    }
  }

  private part<C extends Checker>(Part: new (...run: ConstructorParameters<typeof Checker>) => C): C {
    return this.use(new Part(this.context, this.view, this.report));
  }
}

/** The family of properties that support one-leader-per-term (requirements C4 and S0.7). */
export const leadership = familyOf('leadership', LEADERSHIP, LeadershipMonitor);
