/*
 * Single leader.
 *
 * RULE
 * 1. one-leader-per-term: no two nodes ever lead the same term, however far apart in time, and across
 *    restarts.
 * 2. one-answer-200: at no instant do two nodes hold a valid lease, each by its own clock, and no node returns
 *    200 on the leader endpoint while another one holds a valid lease. A paused node's lease counts too.
 *
 * Two nodes may both have the role of leader in different terms. That is normal in Raft until the old leader
 * learns of the new term, and rule 2 ensures that only one of them acts on it.
 *
 * EXEMPTIONS
 * Rule 1 has none: it holds under every fault and all settings.
 * Rule 2 is not checked while the clocks cannot be trusted, because a lease is safe only if the leader's clock
 * and the voters' clocks advance at nearly the same rate (see ../clock-trust.ts). That is the case:
 * a. while the clock of any member runs faster or slower than `clockDriftBound` allows;
 * b. while a node is suspended, that is, paused with its clock stopped. An ordinary pause is not exempt;
 * c. for two heartbeat timeouts after a or b has ended, because a lease that was measured with the faulty clock
 *    can last that long.
 *
 * ALGORITHM (leader-registry.ts)
 * The monitor sees a step once its saves are durable, so a role that a crash erases before then never existed.
 * For rule 1, it records the first leader of each term, and compares every later leader of that term with it.
 * For rule 2, it keeps the set of nodes that lead or campaign. Whenever one of them gains or extends a lease, or
 * a node returns 200, it checks that no other node of the set holds a valid lease.
 *
 * SUPPORTING PROPERTIES
 * Each file starts with its own rule and exemptions.
 * - Why leases cannot overlap: lease-coverage.ts and vote-guard.ts.
 * - A leader that has lost contact is given up: check-quorum.ts and forgotten-leader.ts.
 * - There is a leader, and it stays: leader-liveness.ts, steady-leadership.ts and transfer-deadline.ts.
 */

import type { Input, Micros, PropertyInfo, PropertyKind } from '../../../sim/index.ts';
import { asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import { ClockTrust } from '../clock-trust.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Payload,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';
import { asksForLeader } from '../leader-endpoint/expected-answer.ts';
import { Backlog } from './backlog.ts';
import { ForgottenLeader } from './forgotten-leader.ts';
import { TransferDeadline } from './transfer-deadline.ts';
import { LeaseCoverage } from './lease-coverage.ts';
import { LeaderBook } from './leader-book.ts';
import { Returning } from './returning.ts';
import { SteppingDown } from './stepping-down.ts';
import { SteadyLeadership } from './steady-leadership.ts';
import { VoteGuard } from './vote-guard.ts';

const info = (id: string, kind: PropertyKind, sentence: string): PropertyInfo => ({
  id,
  sentence,
  requirements: ['C4', 'S0.7'],
  kind,
});

/** What `singleLeader` checks. */
const SINGLE_LEADER: readonly PropertyInfo[] = [
  info(
    'one-leader-per-term',
    'always',
    'A term has at most one leader over the whole run, restarts included.',
  ),
  {
    id: 'one-answer-200',
    sentence:
      'At most one running node would return 200 on the leader endpoint, and at most one lease is valid by its owner’s clock, paused owners included.',
    requirements: ['C4', 'S0.7', 'S3.5'],
    kind: 'always',
  },
  info(
    'lease-covered',
    'always',
    'While a lease is valid, the voters that will grant no vote before it ends intersect every quorum of each configuration active at a member that could be elected.',
  ),
  info(
    'vote-guard',
    'always',
    'Until the vote guard has passed since it heard from a leader or started, a voter grants no vote and no pre-vote, not even to itself, except in the term that a leader announced with TimeoutNow.',
  ),
  info(
    'transfer-ends',
    'always',
    'A leadership transfer completes or fails within an election timeout, and the requester learns the result; a leader that has sent TimeoutNow and is not succeeded steps down.',
  ),
  info(
    'leader-returns',
    'eventually',
    'While nothing changes and a majority of the configuration in force works, a leader has a lease and commits within the bound, and all members that work with it know it.',
  ),
  info(
    'leader-stays',
    'always',
    'A leader in steady contact with a majority keeps leading unless it transfers leadership, is removed, or is deposed by a candidate that had won its pre-vote or received TimeoutNow.',
  ),
  info(
    'leader-forgotten',
    'always',
    'A member that has heard nothing from its leader for three heartbeat timeouts by its own clock knows no leader, unless it is paused or waits for its disk.',
  ),
  info(
    'leader-steps-down',
    'always',
    'A leader without quorum contact for longer than the lease timeout steps down by its next heartbeat, by its own clock, unless it is paused or waits for its disk.',
  ),
];

type State = ClusterTypes['State'];

/** A single leader (C4, S0.7). */
export function singleLeader(context: ClusterContext): ClusterFamily {
  return {
    name: 'single-leader',
    properties: SINGLE_LEADER,
    monitor: (view, report) => new SingleLeader(context, view, report),
  };
}

/** Finds out what changed, by reference, and tells the checkers concerned. */
class SingleLeader implements ClusterMonitor {
  readonly stepsOf = ['raft', 'contact'];
  readonly sendsOf = ['vote-response', 'timeout-now'];
  readonly deliversOf = ['append', 'append-response'];
  private readonly view: View;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly holders: LeaderBook;
  private readonly coverage: LeaseCoverage;
  private readonly guard: VoteGuard;
  private readonly returning: Returning;
  private readonly backlog: Backlog;
  private readonly tenure: SteadyLeadership;
  private readonly handing: TransferDeadline;
  private readonly stepping: SteppingDown;
  private readonly forgetting: ForgottenLeader;
  /** Requests to the leader endpoint that are being answered, by id. */
  private readonly leaderChecks = new Set<number>();

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const guard = context.options.heartbeatTimeout;
    this.view = view;
    this.connectivity = Connectivity.of(context, view);
    const trust = ClockTrust.of(context, view);
    this.parts = [this.connectivity, trust];
    this.holders = new LeaderBook(view, report, trust);
    this.coverage = new LeaseCoverage(view, report, trust, guard);
    this.guard = new VoteGuard(view, report, guard);
    this.returning = new Returning(context, view, report, this.connectivity);
    this.backlog = new Backlog(context, view);
    this.tenure = new SteadyLeadership(context, view, report, this.connectivity, this.backlog);
    this.handing = new TransferDeadline(context, view, report);
    this.stepping = new SteppingDown(context, view, report);
    this.forgetting = new ForgottenLeader(context, view, report);
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const now = asMember(after);
    if (now === undefined || before === after) return;
    const was = asMember(before);
    if (was === undefined || was.configuration !== now.configuration) {
      this.coverage.configured(node, now.configuration);
      if (was !== undefined) this.backlog.configured(was, now);
      this.returning.begin();
      this.recheck();
    }
    if (was !== undefined && was.leader !== now.leader) this.forgetting.changed(node, now);
    if (was === undefined || was.commit !== now.commit) this.coverage.commitMoved(now);
    if (was !== undefined && (was.role !== now.role || was.durable !== now.durable)) {
      const elects = was.durable.vote !== now.durable.vote || was.durable.term !== now.durable.term;
      if (elects || was.role.kind !== now.role.kind) this.guard.stepped(node, was, now, input);
    }
    if (was === undefined || was.role !== now.role || was.durable.term !== now.durable.term) {
      this.roleChanged(node, was, now, input);
    }
    if (this.returning.waiting) this.returning.look();
  }

  onSend(from: number, to: number, payload: Payload): void {
    this.guard.sent(from, to, payload);
  }

  onDeliver(from: number, to: number, _payload: Payload, sentAt: Micros): void {
    this.backlog.delivered(from, to, sentAt);
  }

  onSaving(node: number): void {
    this.forgetting.saving(node);
  }

  onDurable(node: number): void {
    this.forgetting.saved(node);
  }

  onRequest(_node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind === 'http' && asksForLeader(body)) this.leaderChecks.add(id);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    this.handing.answered(id);
    if (!this.leaderChecks.delete(id)) return;
    if (body.kind === 'http-response' && body.status === 200) this.holders.answered(node);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'transfer-started') this.handing.started(node);
  }

  onStart(node: number): void {
    this.guard.started(node);
  }

  onStop(node: number): void {
    this.holders.gone(node);
  }

  onConditions(): void {
    this.returning.begin();
    this.recheck();
  }

  onWake(): void {
    this.returning.wake();
    this.handing.wake();
    this.stepping.wake();
    this.forgetting.wake();
  }

  onEnd(): void {
    this.tenure.end(this.holders.rivals);
  }

  private roleChanged(
    node: number,
    was: MemberState | undefined,
    now: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    const before = was?.role;
    const after = now.role;
    if (before === undefined || before.kind !== after.kind || was?.durable.term !== now.durable.term) {
      this.tenure.changed(node, was, now, input);
      this.holders.changed(node, now);
      if (after.kind === 'leader') {
        this.coverage.check(node, now);
        this.stepping.elected(node);
      } else if (before?.kind === 'leader' && was?.durable.term === now.durable.term) {
        this.stepping.gaveUp();
      }
      return;
    }
    if (after.kind !== 'leader' || before.kind !== 'leader') return;
    if (before.quorumSentAt !== after.quorumSentAt) {
      this.tenure.leased(node, now);
      this.holders.leased(node, now);
      this.coverage.check(node, now);
      if (after.quorumSentAt < before.quorumSentAt) this.stepping.older(node);
    }
    // The answer that renews a lease may be what a transfer was waiting for.
    if (before.transfer !== after.transfer) this.handing.changed(node, was, now);
  }

  /** Clocks, nodes or configurations have changed: every lease has to be covered still. */
  private recheck(): void {
    for (const node of this.holders.rivals) {
      const state = asMember(this.view.state(node));
      if (state?.role.kind === 'leader') this.coverage.check(node, state);
    }
  }
}
