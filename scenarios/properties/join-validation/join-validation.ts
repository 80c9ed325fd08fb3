/*
 * Join validation.
 *
 * RULE
 * A leader adds a node to its configuration only through a join that has passed these steps, in this order
 * (join-order): the network check, the state check, the consistency check, and the reservation of the node.
 * 1. join-rejects-initialised, the main property: an initialized node fails the state check, and that join does
 *    not add it. A node is initialized if its disk is bound to a cluster, is marked as removed, or holds Raft log
 *    entries or a configuration. The monitor reads the disk, and does not rely on the node's response.
 * 2. join-rejects-unreachable: a step passes only if the node's response has arrived during the same join, and
 *    the network check passes only if the node's API was up.
 * 3. join-rejects-misfits: a node fails the consistency check if its id or address belongs to a member, if the
 *    requested address is not its own, if its major version or deployment differs from the leader's, if it takes
 *    part in an undecided bootstrap, or if it sees a different cluster.
 *
 * EXEMPTIONS
 * These rules hold under every fault and all settings, except in the following cases:
 * a. The join is a repetition: the node's incarnation is already a member of the leader's committed
 *    configuration. It may pass the state check, because a retry after a timeout must be safe. The join must then
 *    end without a change, and may succeed only if the requested address and suffrage are the member's own (a
 *    staging member counts as a voter).
 * b. The node's condition changed during the join. A leader can repeat a check and act on any of the responses,
 *    so it is enough that the node was blank (1), had its API up (2), or was outside a bootstrap (3) when it sent
 *    one of them. The reservation, which join-atomic checks, protects against later changes.
 * c. The leader is asked to join itself. It sends no messages, so no response is required and rules 1 and 3 are
 *    not applied to its checks. Its API must still be up.
 *
 * ALGORITHM
 * join-checks.ts keeps one record (join-progress.ts) for the current join of each leader. When the node sends its
 * response to the state check, the monitor records whether its disk is blank; when a response is delivered, it
 * records the arrival. It compares the record with the leader's claim whenever the leader logs a step as passed,
 * logs the end of the join, or adds a member to its configuration. api-outages.ts checks the API for rule 2, and
 * consistency-check.ts checks rule 3. This file routes the simulator's events to them.
 *
 * SUPPORTING PROPERTIES
 * join-atomicity.ts checks that a join takes effect completely or not at all, join-completion.ts that a join that
 * has begun is finished or undone, and join-deadlines.ts that requests and steps keep their timeouts.
 */

import type { MembershipNote } from '../../../core/controller/index.ts';
import type { Micros, PropertyInfo } from '../../../sim/index.ts';
import { asController, diskOf } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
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
import { Connectivity } from '../connectivity.ts';
import { OperatorRequests } from '../operator-requests.ts';
import { hasMember } from '../log-reading.ts';
import { Answering } from './answering.ts';
import { ApiOutages } from './api-outages.ts';
import { JoinChecks } from './join-checks.ts';
import { Fitting } from './fitting.ts';
import { Promises, Reservations } from './promises.ts';
import { CommittedMembers } from './committed-members.ts';
import { Settling } from './settling.ts';

/** What {@link JoinValidation} checks. */
const JOIN_VALIDATION: readonly PropertyInfo[] = [
  {
    id: 'join-order',
    sentence:
      'Every join passes the checks of network, state and consistency, in this order; no check is made before the earlier ones have passed or after one has failed; and a node enters a configuration only by a join that has passed all three.',
    requirements: ['C4', 'S2.1', 'S2.2', 'S2.3', 'S2.4'],
    kind: 'always',
  },
  {
    id: 'join-rejects-initialised',
    sentence:
      'A node that is initialised whenever its state is requested fails this check and does not enter by that join, unless it already is this very member, with the requested suffrage and address.',
    requirements: ['C4', 'S2.2', 'S2.8'],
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
      "A node fails the consistency check if it is requested under an address that is not its own or is a member's, if its id is a member's, if its version or deployment is not the leader's, if it is about to bootstrap a cluster, or if it sees another cluster than the leader's.",
    requirements: ['S2.3', 'S2.8'],
    kind: 'always',
  },
  {
    id: 'join-atomic',
    sentence:
      'A blank node is reserved for one cluster at a time, durably before it says so, and bound once, by the reservation that it holds and that the committed entry carries. A reservation ends by its own ticket, by a later join or by its timeout, and binds no node after that. Success is reported only of a bound node, and a definitely refused join never adds a member. Only a node that has never voted unbinds, and only after its removal. No node votes in two clusters, and no member is removed as a side effect.',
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
      "A node joins as a learner or as a voter exactly as its own settings or an operator's request say.",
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
];

type State = ClusterTypes['State'];
type Durable = ClusterTypes['Durable'];
type Ended = Extract<MembershipNote, { kind: 'join-ended' }>;

/** How controllers are validated, and join (S2). */
export function joinValidation(context: ClusterContext, controller: AboveRaft): ClusterFamily {
  return {
    name: 'join-validation',
    properties: JOIN_VALIDATION,
    monitor: (view, report) => new JoinValidation(context, controller, view, report),
  };
}

/** Tells the checkers what concerns them. */
class JoinValidation implements ClusterMonitor {
  readonly sendsOf = [
    'join-ask',
    'join-check',
    'join-finding',
    'join-reserved',
    'join-release',
    'join-bound',
  ];
  readonly deliversOf = ['join-finding', 'join-reserved', 'join-bind', 'join-release'];
  readonly stepsOf = ['raft'];
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly committedMembers = new CommittedMembers();
  private readonly conduct: JoinChecks;
  private readonly promises: Promises;
  private readonly reservations: Reservations;
  private readonly fitting: Fitting;
  private readonly outages: ApiOutages;
  private readonly requests: OperatorRequests;
  /** Members that a leader has said it removes, as `node/incarnation`: they are dead, or cannot be bound. */
  private readonly givenUp = new Set<string>();
  private readonly settling: Settling;
  private readonly answering: Answering;
  private readonly times: JoinTimes;
  private readonly suffrage: JoinSuffrage;

  constructor(context: ClusterContext, controller: AboveRaft, view: View, report: Reporter) {
    this.connectivity = Connectivity.of(context, view);
    this.requests = OperatorRequests.of(view);
    this.parts = [this.connectivity, this.requests];
    this.promises = new Promises(view, report, this.committedMembers);
    this.conduct = new JoinChecks(view, report, this.promises);
    this.reservations = new Reservations(view, this.promises);
    this.fitting = new Fitting(view, report);
    this.outages = new ApiOutages(view, report);
    const { connectivity, committedMembers, promises } = this;
    this.settling = new Settling(context, controller, view, report, connectivity, committedMembers, promises);
    this.answering = new Answering(view, report, connectivity, controller.join);
    this.times = new JoinTimes(view, report);
    this.suffrage = new JoinSuffrage(context, view, report);
  }

  onDurable(node: number, before: Durable | undefined, after: Durable): void {
    if (before === after || !('membership' in after)) return;
    const was = diskOf(before);
    if (was?.settled !== after.settled || was.raft.snapshot !== after.raft.snapshot)
      this.committedMembers.kept(after);
    if (was !== undefined) {
      if (was.membership.joining === after.membership.joining) return;
    }
    this.promises.saved(node, before, after);
    this.reservations.saved(node, before, after);
    this.settling.saved(node);
  }

  onStep(node: number, was: State | undefined, after: State): void {
    const now = asController(after);
    if (now === undefined) return;
    if (was === undefined) this.fitting.runs(node, now);
    const { raft, cluster } = now;
    const before = asController(was)?.raft;
    const role = raft.role.kind;
    const stays = before?.role.kind === role && before.durable.term === raft.durable.term;
    if (!stays) {
      this.settling.leads(node, now);
      this.answering.idle(node);
    }
    if (before !== undefined && stays && role === 'leader' && before.configuration !== raft.configuration) {
      for (const member of raft.configuration.members) {
        const known = before.configuration.members.find(({ id }) => id === member.id);
        if (known?.incarnation === member.incarnation) continue;
        this.conduct.entered(node, member);
        this.suffrage.entered(node, member);
      }
      this.removesForReasons(node, before, raft);
    }
    const isNews = before?.commit !== raft.commit || before.configuration !== raft.configuration;
    if (!isNews || cluster === 0) return;
    const first = this.committedMembers.members(cluster).length === 0;
    const { come, gone } = this.committedMembers.committed(cluster, raft);
    if (come.length === 0 && gone.length === 0) return;
    for (const member of come) {
      this.promises.committed(cluster, member, first);
      if (member.suffrage === 'voter') this.times.votes(member.id);
    }
    this.settling.committed(cluster, come, gone);
  }

  onDeliver(from: number, to: number, payload: Payload): void {
    if (payload.kind === 'join-finding' || payload.kind === 'join-reserved') {
      this.conduct.heard(to, from, payload);
      if (payload.kind === 'join-finding') this.fitting.heard(to, from, payload);
    } else if (payload.kind === 'join-bind' || payload.kind === 'join-release') {
      this.reservations.heard(to, payload);
    }
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'join-audit') {
      this.conduct.audited(node, note);
      this.fitting.audited(node, note);
      this.outages.audited(node, note);
      this.answering.audited(node, note);
    }
    if (note.kind === 'join-given-up') this.givenUp.add(`${note.node}/${note.ticket}`);
    else if (note.kind === 'evicted') this.givenUp.add(`${note.node}/${note.incarnation}`);
    else if (note.kind === 'join-ended') this.ended(node, note);
  }

  /** A leader's configuration has changed: each missing member needs a reason. */
  private removesForReasons(leader: number, was: MemberState, now: MemberState): void {
    for (const { id, incarnation } of was.configuration.members) {
      if (hasMember(now.configuration, id, incarnation) || this.givenUp.has(`${id}/${incarnation}`)) continue;
      if (this.requests.explaining(id, 'removed', now.durable.term).length > 0) continue;
      this.promises.violate(leader, `removes node ${id} without a reason`, {
        expected: 'a change of suffrage without a gap, or a reason to remove it',
        seen: 'a configuration without it',
      });
    }
  }

  private ended(node: number, note: Ended): void {
    const { cluster, node: target, outcome } = note;
    const ticket = this.conduct.ticketOf(node, target);
    this.conduct.ended(node, note);
    this.answering.ended(node, note);
    this.times.end(target, outcome);
    if (outcome === 'joined') this.promises.joined(node, cluster, target, ticket);
  }

  onSend(from: number, to: number, payload: Payload): void {
    const { kind } = payload;
    if (kind === 'join-ask') this.times.begin(payload.question.node);
    else if (kind === 'join-check') {
      this.conduct.asks(from, to, payload);
      this.answering.asks(from, payload);
    } else if (kind === 'join-finding') {
      this.conduct.says(from, to, payload);
      this.fitting.says(from, payload);
      this.outages.responded(from, to, payload);
    } else if (kind === 'join-reserved' || kind === 'join-bound') this.promises.says(from, payload);
    else if (kind === 'join-release') this.settling.released(from, to, payload.ticket);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind === 'api-outage') this.outages.began(node, body.for);
    else if (body.kind === 'join') {
      this.times.begin(body.node);
      this.answering.asked(node, id, body.node);
      this.suffrage.request(body.node, body.suffrage);
    }
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (body.kind === 'joined') this.answering.answered(node, id, body);
  }

  onStop(node: number): void {
    this.answering.stopped(node);
    this.outages.stopped(node);
    this.settling.stopped(node);
  }

  onWake(): void {
    this.answering.look();
    this.settling.look();
  }
}

/** Measures how long joins take: from the first request, or the first question of the joiner itself, to success, to a vote, and to the rejection of an initialized node. */
class JoinTimes {
  private readonly view: View;
  private readonly report: Reporter;
  /** By node: when its join was first asked for; undefined while it is not. */
  private readonly asked: (Micros | undefined)[] = [];
  /** By node: when the join was first asked for by which it is a member now. */
  private readonly joining: (Micros | undefined)[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** A node is requested to join. */
  begin(node: number): void {
    this.asked[node] ??= this.view.now;
  }

  /** A join of the node has ended; what follows is another one. */
  end(node: number, outcome: Ended['outcome']): void {
    const since = this.asked[node];
    this.asked[node] = undefined;
    if (since === undefined) return;
    if (outcome === 'ALREADY_INITIALIZED')
      this.report.measure('joinRejectionMs', toMillis(this.view.now - since));
    if (outcome !== 'joined') return;
    this.joining[node] = since;
    this.report.measure('joinMs', toMillis(this.view.now - since));
  }

  /** The node votes from now on. */
  votes(node: number): void {
    // Its promotion may be known before the join is said to have ended.
    const since = this.joining[node] ?? this.asked[node];
    this.joining[node] = undefined;
    if (since !== undefined) this.report.measure('joinToVoterMs', toMillis(this.view.now - since));
  }
}

function toMillis(micros: Micros): number {
  return Math.round(micros / 1000);
}

type Suffrage = 'voter' | 'learner';

/** joins-as-asked: what a node joins as, against what its settings and operators' requests say. */
class JoinSuffrage {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly learners: ReadonlySet<number>;
  private readonly joinAs: Suffrage;
  /** By node: what operators have asked for so far. */
  private readonly requested = new Map<number, Set<Suffrage>>();

  constructor({ learners, controller }: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.learners = new Set(learners);
    this.joinAs = controller?.joinAs ?? 'voter';
  }

  /** An operator asks a controller to join this node. */
  request(node: number, suffrage: Suffrage): void {
    const before = this.requested.get(node);
    if (before === undefined) this.requested.set(node, new Set([suffrage]));
    else before.add(suffrage);
  }

  /** A leader has added a member. One that is staging becomes a voter by itself. */
  entered(leader: number, { id, suffrage }: Member): void {
    this.report.exercise('joins-as-asked');
    const enters: Suffrage = suffrage === 'learner' ? 'learner' : 'voter';
    const own = this.learners.has(id) ? 'learner' : this.joinAs;
    if (enters === own || this.requested.get(id)?.has(enters) === true) return;
    const name = this.view.name(id);
    this.report.violate('joins-as-asked', {
      node: leader,
      others: id === leader ? [] : [id],
      message: `${name} joins as a ${enters}, which neither its settings nor an operator requested.`,
      expected: `${name} joins as a ${own}`,
      seen: suffrage,
    });
  }
}
