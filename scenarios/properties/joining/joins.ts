/*
 * Joins: the properties that support join-rejects-initialised.
 *
 * RULE
 * A leader adds a node to its configuration only through a join that has passed these steps, in this order
 * (join-order): the network check, the state check, the consistency check, and the reservation of the node.
 * 1. join-rejects-unreachable: a step passes only if the node's response has arrived during the same join, and
 *    the network check passes only if the node's API was up.
 * 2. join-rejects-misfits: a node fails the consistency check if its id or address belongs to a member, if the
 *    requested address is not its own, if its major version or deployment differs from the leader's, if it takes
 *    part in an undecided bootstrap, or if it sees a different cluster.
 *
 * EXEMPTIONS
 * These rules hold under every fault and all settings, except in the following cases:
 * a. The node's condition changed during the join. A leader can repeat a check and act on any of the responses,
 *    so it is enough that the node had its API up (1), or was outside a bootstrap (2) when it sent one of them. The
 *    reservation, which join-atomic checks, protects against later changes.
 * b. The leader is asked to join itself. It sends no messages, so no response is required and rule 2 is not applied
 *    to its checks. Its API must still be up.
 *
 * ALGORITHM
 * join-checks.ts keeps one record (join-progress.ts) for the current join of each leader, with the responses that
 * have arrived. It compares the record with the leader's claim whenever the leader logs a step as passed, logs the
 * end of the join, or adds a member to its configuration. api-outages.ts checks the API for rule 1, and
 * consistency-check.ts checks rule 2. This file routes the simulator's events to them.
 *
 * SUPPORTING PROPERTIES
 * join-atomicity.ts checks that a join takes effect completely or not at all, join-completion.ts that a join that
 * has begun is finished or undone, and join-deadlines.ts that requests and steps keep their timeouts.
 */

import type { MembershipNote } from '../../../core/controller/index.ts';
import { asController, asForeign, diskOf } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  Member,
  MemberState,
  Payload,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { OperatorRequests } from '../tracking/operator-requests.ts';
import { hasMember } from '../tracking/log-reading.ts';
import { JoinDeadlines } from './join-deadlines.ts';
import { ApiOutages } from './api-outages.ts';
import { JoinChecks } from './join-checks.ts';
import { ConsistencyCheck } from './consistency-check.ts';
import { JoinAtomicity, Reservations } from './join-atomicity.ts';
import { CommittedMembers } from './committed-members.ts';
import { JoinCompletion } from './join-completion.ts';
import { declared } from '../declaration.ts';
import { Leaders } from '../tracking/leaders.ts';

/** The properties that {@link joins} checks. */
const JOINS = declared({ tier: 'guarantee', subject: 'join-validation' }, [
  {
    id: 'join-order',
    sentence:
      'Every join passes the checks of network, state and consistency, in this order; no check is made before the earlier ones have passed or after one has failed; and a node enters a configuration only by a join that has passed all three.',
    requirements: ['C4', 'S2.1', 'S2.2', 'S2.3', 'S2.4'],
    kind: 'always',
  },
  {
    id: 'join-rejects-unreachable',
    sentence:
      "A check passes only with a response that has arrived during the same join, and the network check only if the node's API is up. A node enters a configuration only after it has responded to all checks.",
    requirements: ['S2.1', 'S2.8'],
    kind: 'always',
  },
  {
    id: 'join-rejects-misfits',
    sentence:
      "A node fails the consistency check if it is requested under an address that is not its own or is a member's, if its id is a member's, if its version or deployment is not the leader's, if it is about to bootstrap a cluster, or if it sees a cluster other than the leader's.",
    requirements: ['S2.3', 'S2.8'],
    kind: 'always',
  },
  {
    id: 'join-atomic',
    sentence:
      'A blank node is reserved for one cluster at a time, and confirms the reservation only once it is durable. It is bound once, under the reservation that the committed entry names. A reservation ends only when it is released, is replaced by a later join, or expires, and it binds no node after that. Success is reported only for a bound node, and a definitely refused join never adds a member. Only a node that has never voted unbinds, and only after its removal. No node votes in two clusters, and no member is removed as a side effect.',
    requirements: ['S0.3', 'S2.5', 'S2.8'],
    kind: 'always',
  },
  {
    id: 'join-settles',
    sentence:
      'While leader and node can exchange messages, a join ends within its bound with the node either fully joined or unchanged: the member is bound and recorded, or removed and unbound; and no reservation outlives its timeout or its refusal.',
    requirements: ['S2.5', 'S2.7'],
    kind: 'eventually',
  },
  {
    id: 'join-bounded',
    sentence:
      'A running controller responds to a join request within the timeout, with or without a leader; and no step of a join before the binding takes longer than its own timeout.',
    requirements: ['S2.7'],
    kind: 'eventually',
  },
  {
    id: 'join-enters-as-learner',
    sentence: 'A node never enters a configuration as a voter.',
    requirements: ['S0.3', 'S2.8'],
    kind: 'always',
  },
  {
    id: 'joins-as-asked',
    sentence:
      "A node joins as a learner or as a voter exactly as its own settings or an operator's request specify.",
    requirements: ['S0.3'],
    kind: 'always',
  },
  {
    id: 'join-refusals-explained',
    sentence:
      'Every refusal of a join is logged before the response, with the check, the finding and the hint.',
    requirements: ['S2.6'],
    kind: 'always',
  },
]);

type State = ClusterTypes['State'];
type Durable = ClusterTypes['Durable'];
type JoinEndNote = Extract<MembershipNote, { kind: 'join-ended' }>;

/** Returns the family of properties about validating and joining controllers (requirement S2). */
export function joins(context: ClusterContext, controller: ControllerLayerSettings): ClusterFamily {
  return {
    name: 'joins',
    properties: JOINS,
    monitor: (view, report) => new JoinsMonitor(context, controller, view, report),
  };
}

/**
 * Routes the simulator's events to the checkers of the join properties.
 *
 * The simulator calls only this class and its `parts`. A checker gets only the events that are forwarded
 * here, and a new kind of message must also be in `sendsOf` or `deliversOf` (see `Monitor` in
 * sim/checks/property/property.ts).
 *
 * In `onDurable` and `onStep`, the order matters: `committedMembers` is updated first, because `atomicity`
 * and `completion` read it; and `atomicity` marks the initial voters as bound before `completion` starts a
 * deadline for each unbound member.
 */
class JoinsMonitor implements ClusterMonitor {
  readonly sendsOf = ['join-check', 'join-finding', 'join-reserved', 'join-release', 'join-bound'];
  readonly deliversOf = ['join-finding', 'join-reserved', 'join-bind', 'join-release'];
  readonly stepsOf = ['raft'];
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly view: View;
  private readonly committedMembers = new CommittedMembers();
  private readonly checks: JoinChecks;
  private readonly atomicity: JoinAtomicity;
  private readonly reservations: Reservations;
  private readonly consistency: ConsistencyCheck;
  private readonly outages: ApiOutages;
  private readonly requests: OperatorRequests;
  /**
   * The members, as `node/incarnation`, for whose removal a leader has logged a reason: an eviction, or a
   * join that the node did not complete.
   */
  private readonly explainedRemovals = new Set<string>();
  private readonly completion: JoinCompletion;
  private readonly deadlines: JoinDeadlines;
  private readonly suffrage: JoinSuffrage;

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.connectivity = Connectivity.of(context, view);
    this.view = view;
    this.requests = OperatorRequests.of(view);
    this.parts = [this.connectivity, this.requests, Leaders.of(view)];
    this.atomicity = new JoinAtomicity(view, report, this.committedMembers);
    this.checks = new JoinChecks(view, report, this.atomicity);
    this.reservations = new Reservations(view, this.atomicity);
    this.consistency = new ConsistencyCheck(view, report);
    this.outages = new ApiOutages(view, report);
    const { connectivity, committedMembers, atomicity } = this;
    this.completion = new JoinCompletion(
      context,
      controller,
      view,
      report,
      connectivity,
      committedMembers,
      atomicity,
    );
    this.deadlines = new JoinDeadlines(view, report, connectivity, controller.join);
    this.suffrage = new JoinSuffrage(context, view, report);
  }

  onDurable(node: number, before: Durable | undefined, after: Durable): void {
    if (before === after || !('membership' in after)) return;
    const was = diskOf(before);
    if (was?.settled !== after.settled || was.raft.snapshot !== after.raft.snapshot)
      this.committedMembers.recordDisk(after);
    if (was !== undefined) {
      if (was.membership.joining === after.membership.joining) return;
    }
    this.atomicity.onDurable(node, before, after);
    this.reservations.onDurable(node, before, after);
    this.completion.onDurable(node);
  }

  onStep(node: number, was: State | undefined, after: State): void {
    const now = asController(after);
    const started = was === undefined ? (now ?? asForeign(after)) : undefined;
    if (started !== undefined) this.consistency.onStart(node, started);
    if (started?.cluster === 0) this.checks.onBlankStart(node);
    if (now === undefined) return;
    const { raft, cluster } = now;
    const before = asController(was)?.raft;
    const role = raft.role.kind;
    if (before?.configuration !== raft.configuration)
      this.completion.onConfiguration(cluster, raft.configuration.members);
    // A change of role or term ends the node's join.
    const hasSameRole = before?.role.kind === role && before.durable.term === raft.durable.term;
    if (!hasSameRole) this.deadlines.clearStep(node);
    if (
      before !== undefined &&
      hasSameRole &&
      role === 'leader' &&
      before.configuration !== raft.configuration
    ) {
      for (const member of raft.configuration.members) {
        const known = before.configuration.members.find(({ id }) => id === member.id);
        if (known?.incarnation === member.incarnation) continue;
        this.checks.onMemberAdded(node, member);
        this.suffrage.onMemberAdded(node, member);
      }
      this.checkRemovals(node, before, raft);
    }
    // The first node that shows a configuration as committed starts the checks of its members.
    const mayHaveCommitted = before?.commit !== raft.commit || before.configuration !== raft.configuration;
    if (!mayHaveCommitted || cluster === 0) return;
    const isInitial = this.committedMembers.members(cluster).length === 0;
    const { added, removed } = this.committedMembers.recordState(cluster, raft);
    if (added.length === 0 && removed.length === 0) return;
    for (const member of added) this.atomicity.onMemberCommitted(cluster, member, isInitial);
    this.completion.onCommit(cluster, added, removed);
  }

  onDeliver(from: number, to: number, payload: Payload): void {
    if (payload.kind === 'join-finding' || payload.kind === 'join-reserved') {
      this.checks.onResponseDelivered(to, from, payload);
      if (payload.kind === 'join-finding') this.consistency.onResponseDelivered(to, from, payload);
    } else if (payload.kind === 'join-bind' || payload.kind === 'join-release') {
      this.reservations.onDeliver(to, payload);
    }
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'join-audit') {
      this.checks.onAudit(node, note);
      this.consistency.onAudit(node, note);
      this.outages.onAudit(node, note);
      this.deadlines.onAudit(node, note);
    }
    if (note.kind === 'join-given-up') this.explainedRemovals.add(`${note.node}/${note.ticket}`);
    else if (note.kind === 'evicted') this.explainedRemovals.add(`${note.node}/${note.incarnation}`);
    else if (note.kind === 'join-ended') this.onJoinEnd(node, note);
  }

  /** Checks that a leader has a reason for each member that its new configuration removes. */
  private checkRemovals(leader: number, was: MemberState, now: MemberState): void {
    this.atomicity.exercise();
    for (const { id, incarnation } of was.configuration.members) {
      if (hasMember(now.configuration, id, incarnation) || this.explainedRemovals.has(`${id}/${incarnation}`))
        continue;
      if (this.requests.requestsFor(id, 'removed', now.durable.term).length > 0) continue;
      this.atomicity.violate(leader, `removes ${this.view.name(id)} without a reason`, {
        expected: 'a change of suffrage that keeps the member, or a reason to remove it',
        seen: 'a configuration without it',
      });
    }
  }

  private onJoinEnd(node: number, note: JoinEndNote): void {
    const { cluster, node: target, outcome } = note;
    const ticket = this.checks.ticketOf(node, target);
    this.checks.onJoinEnd(node, note);
    this.deadlines.onJoinEnd(node, note);
    if (outcome === 'joined') this.atomicity.onJoinSuccess(node, cluster, target, ticket);
  }

  onSend(from: number, to: number, payload: Payload): void {
    const { kind } = payload;
    if (kind === 'join-check') {
      this.checks.onCheckSent(from, to, payload);
      this.deadlines.onCheckSent(from, payload);
    } else if (kind === 'join-finding') {
      this.consistency.onResponseSent(from, payload);
      this.outages.onResponseSent(from, to, payload);
    } else if (kind === 'join-reserved' || kind === 'join-bound')
      this.atomicity.onConfirmation(from, payload);
    else if (kind === 'join-release') this.completion.onRelease(from, to, payload.ticket);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind === 'api-outage') this.outages.onOutage(node, body.for);
    else if (body.kind === 'join') {
      this.deadlines.onRequest(node, id, body.node);
      this.suffrage.request(body.node, body.suffrage);
    }
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (body.kind === 'joined') this.deadlines.onResponse(node, id, body);
  }

  onStart(node: number): void {
    this.completion.onStart(node);
  }

  onStop(node: number): void {
    this.outages.onStop(node);
  }
}

type Suffrage = 'voter' | 'learner';

/**
 * Checks joins-as-asked by comparing a new member's suffrage with its settings and with operators' requests.
 */
class JoinSuffrage {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly learners: ReadonlySet<number>;
  private readonly joinAs: Suffrage;
  /** By node: the suffrages that operators have requested so far. */
  private readonly requested = new Map<number, Set<Suffrage>>();

  constructor({ learners, controller }: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.learners = new Set(learners);
    this.joinAs = controller?.joinAs ?? 'voter';
  }

  /** Records an operator's request to join a node with this suffrage. */
  request(node: number, suffrage: Suffrage): void {
    const before = this.requested.get(node);
    if (before === undefined) this.requested.set(node, new Set([suffrage]));
    else before.add(suffrage);
  }

  /**
   * Checks the suffrage of a member that a leader has added. A staging member counts as a voter, because it
   * is promoted automatically.
   */
  onMemberAdded(leader: number, { id, suffrage }: Member): void {
    this.report.exercise('joins-as-asked');
    const actual: Suffrage = suffrage === 'learner' ? 'learner' : 'voter';
    const configured = this.learners.has(id) ? 'learner' : this.joinAs;
    if (actual === configured || this.requested.get(id)?.has(actual) === true) return;
    const name = this.view.name(id);
    this.report.violate('joins-as-asked', {
      node: leader,
      others: id === leader ? [] : [id],
      message: `${name} joins as a ${actual}, which neither its settings nor an operator requested.`,
      expected: `${name} joins as a ${configured}`,
      seen: suffrage,
    });
  }
}
