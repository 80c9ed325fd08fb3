import type { ControllerState, JoinRequest } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import {
  ENTRIES_FOR_CHANGE,
  ENTRIES_FOR_RESEND,
  entryWithin,
  isLivenessChecked,
  leadersAreSteady,
} from '../../bounds.ts';
import { Checker } from '../../checker.ts';
import type {
  ClusterContext,
  ClusterFamily,
  MemberState,
  NodeState,
  Note,
  Payload,
  Request,
  Response,
} from '../../cluster.ts';
import { isActiveAs, lastIndexOf } from '../../tracking/log-reading.ts';
import { formatCommand } from '../operating/confirmations.ts';
import { outcomeOfJoin, outcomeOfOperation } from './expected-outcome.ts';
import type { Outcome } from './expected-outcome.ts';
import { declared, eventually } from '../../declaration.ts';

const LONE_REQUESTS = declared({ tier: 'guarantee', subject: 'membership-changes' }, [
  eventually(
    'lone-request-succeeds',
    "While all members are connected and caught up, a join or an operator's request that overlaps with no other has the outcome that it would have on a single machine. An operator gets it within the time for ten entries and one retry interval.",
    ['S0.3', 'S0.8', 'S2.7'],
  ),
]);

/** The time for a request with and without a change, in units of the time for one entry. */
const ENTRIES_FOR = { change: ENTRIES_FOR_CHANGE, none: 4 };

/**
 * The time that each timeout of a join must leave, in the same unit. Shorter ones may expire without a fault, so only
 * the acceptance phase, which tries again, judges such joins.
 */
const ENTRIES_WITHIN = {
  timeout: ENTRIES_FOR.change,
  stepTimeout: ENTRIES_FOR_RESEND,
  bindTimeout: 3,
  reservationTime: ENTRIES_FOR.change,
};

/**
 * Returns the family with the property that operators' requests succeed. The other properties allow a timeout or
 * a refusal at any time, so a controller that carried out no request would satisfy them.
 */
export function loneRequests(context: ClusterContext): ClusterFamily {
  const hasTime =
    (context.controller?.operate.leaderTimeout ?? 0) >= ENTRIES_FOR.change * entryWithin(context);
  const isChecked = hasTime && isLivenessChecked(context) && leadersAreSteady(context);
  return {
    name: 'lone-requests',
    properties: LONE_REQUESTS,
    monitor: (view, report) => (isChecked ? new LoneRequestMonitor(context, view, report) : {}),
  };
}

type Change = Extract<Request, { readonly kind: 'join' | 'operate' }>;

/** A request that has met a healthy cluster, and has been alone so far. */
interface LoneRequest {
  /** The id of an operator's request, or null if a blank node has requested its own join. */
  readonly id: number | null;
  readonly body: Change;
  readonly recipient: number;
  readonly expected: Outcome;
  readonly leader: number;
  readonly term: number;
  /** The members, and the node that joins. All of them must be connected from the true time `since`. */
  readonly nodes: readonly number[];
  readonly since: Micros;
}

/**
 * Checks lone-request-succeeds: a join or an operator's request has the outcome that it would have on a single machine,
 * and an operator gets it in time. That is promised only if all members follow one leader, are caught up and have no
 * other request. The request is exempt as soon as another request or an API outage arrives, a fault affects its nodes
 * or their links, the leader is overloaded, or an election occurs that it has not caused.
 *
 * A join is exempt if its timeouts are below {@link ENTRIES_WITHIN}, or its node has another address or no API. So is
 * the join of a non-member that is not blank, is reserved, is set to another suffrage, or could meet another cluster. A
 * run is exempt if its timeouts are too short for an election or for two heartbeats in a lease, or its profile has any
 * loss, a bandwidth limit or saves over 10 ms. So is one whose `leaderTimeout` is below the time for ten entries.
 */
class LoneRequestMonitor extends Checker {
  readonly stepsOf = ['raft'];
  readonly deliversOf = ['join-ask', 'operate-ask'];
  private readonly entryTime = entryWithin(this.context);
  private readonly checksJoins = (
    ['timeout', 'stepTimeout', 'bindTimeout', 'reservationTime'] as const
  ).every((key) => this.controller.join[key] >= ENTRIES_WITHIN[key] * this.entryTime);
  private isOnlyCluster = this.controller.bootstrapExpect === 0;
  private lone: LoneRequest | null = null;
  /** By node: the true time at which it has last received a join or an operator's request. */
  private readonly askedAt: Micros[] = [];

  onRequest(node: number, id: number, body: Request): void {
    if (body.kind === 'init') this.isOnlyCluster = false;
    if (body.kind === 'init' || body.kind === 'api-outage') this.lone = null;
    else if (body.kind === 'operate') this.lone = this.follow(node, id, body);
    else if (body.kind === 'join' && !(this.lone?.id === null && isSameJoin(this.lone.body, body)))
      this.lone = this.follow(node, id, body);
    if (body.kind === 'operate' || body.kind === 'join') this.askedAt[node] = this.view.now;
  }

  /** A blank node requests its own join, and the network may deliver an old request. */
  onDeliver(from: number, to: number, payload: Payload, sentAt: Micros): void {
    const { body, recipient, since = 0 } = this.lone ?? {};
    if (payload.kind === 'operate-ask') {
      // A client's earlier attempt has the same content, and may make the change first.
      const isOwn = from === recipient && sentAt >= since;
      if (!isOwn || body?.kind !== 'operate' || payload.wish !== body.wish) this.lone = null;
    } else if (payload.kind === 'join-ask' && (body === undefined || !isSameJoin(body, payload.question))) {
      const isOwn = payload.question.node === from && asController(this.view.state(from))?.cluster === 0;
      this.lone = isOwn ? this.follow(to, null, { kind: 'join', tag: 0, ...payload.question }) : null;
    }
    if (payload.kind === 'operate-ask' || payload.kind === 'join-ask') this.askedAt[to] = this.view.now;
  }

  /** No operator gets a response to a node's own join, but the leader logs its outcome. */
  onNote(node: number, note: Note): void {
    const { lone } = this;
    if (note.kind !== 'join-ended' || lone?.leader !== node || lone.id !== null) return;
    const { outcome, found } = note;
    const seen = outcome === 'joined' ? 'changed' : outcome === 'repeated' ? 'unchanged' : outcome;
    this.check(lone, node, seen, found);
  }

  onStep(node: number, _before: unknown, after: NodeState): void {
    const { lone } = this;
    const raft = asController(after)?.raft;
    if (lone === null || raft === undefined || !lone.nodes.includes(node)) return;
    // Only a request about the leader may replace it, and only once.
    const lastTerm = lone.term + (movesLeadership(lone) ? 1 : 0);
    if (raft.durable.term > lastTerm || isOverloaded(raft)) this.lone = null;
  }

  onRespond(node: number, id: number, body: Response): void {
    const { lone } = this;
    if (lone?.id !== id || (body.kind !== 'joined' && body.kind !== 'operated')) return;
    const { outcome } = body;
    if (outcome.kind === 'refused') this.check(lone, node, outcome.refusal.code, outcome.refusal.found);
    else if (outcome.kind === 'joined')
      this.check(lone, node, outcome.repeated ? 'unchanged' : 'changed', '');
    else this.check(lone, node, outcome.unchanged ? 'unchanged' : 'changed', '');
  }

  /** Compares the outcome with the expected one. `reason` explains a refusal, and is empty otherwise. */
  private check(lone: LoneRequest, node: number, seen: string, reason: string): void {
    const { view } = this;
    this.lone = null;
    if (!this.areConnected(lone.nodes, lone.since)) return;
    this.report.exercise('lone-request-succeeds');
    // A retry can find its own change, and so can a node that has requested its own join meanwhile.
    const mayBeDone = lone.body.kind === 'join' || movesLeadership(lone);
    if (seen === lone.expected || (mayBeDone && seen === 'unchanged' && lone.expected === 'changed')) return;
    const request =
      lone.body.kind === 'join' ? `join ${view.name(lone.body.node)}` : formatCommand(lone.body.wish, view);
    this.violate('lone-request-succeeds', node, {
      others: [lone.leader],
      message: `The request to ${request} gets ${seen} from ${view.name(node)}, although it is the only one and all members are connected.`,
      expected: lone.expected,
      seen: reason === '' ? seen : `${seen}: ${reason}`,
      since: lone.since,
      ...(lone.id !== null && { request: lone.id }),
    });
  }

  /** Returns the request with its expected outcome, or null if the cluster is not healthy and idle. */
  private follow(recipient: number, id: number | null, body: Change): LoneRequest | null {
    const { view } = this;
    const leader = asController(view.state(recipient))?.raft.leader ?? -1;
    const state = leader < 0 ? undefined : asController(view.state(leader));
    if (state === undefined || !this.isHealthy(state)) return null;
    const { configuration, durable } = state.raft;
    const members = configuration.members.map((member) => member.id);
    const target = body.kind === 'join' && this.checksJoins ? asController(view.state(body.node)) : undefined;
    const expected =
      body.kind === 'operate'
        ? outcomeOfOperation(body.wish, configuration, leader)
        : target === undefined
          ? null
          : outcomeOfJoin(body, configuration, target, view.localClock(body.node), this.isOnlyCluster);
    if (expected === null || !members.includes(recipient)) return null;
    const nodes = body.kind === 'join' ? [...members, body.node] : members;
    // The leader needs time to notice that the members are connected. A node that has just started can join.
    if (!this.areConnected(members, view.now - 2 * this.entryTime)) return null;
    const time =
      ENTRIES_FOR[expected === 'changed' ? 'change' : 'none'] * this.entryTime +
      this.controller.operate.retryInterval;
    const lone = { id, body, recipient, expected, leader, term: durable.term, nodes, since: view.now };
    // A node's own request may be a late duplicate, which the leader answers from its cache without logging it.
    if (id === null) return lone;
    this.report.wakeAt(view.now + time, () => {
      if (this.lone === lone) this.check(lone, recipient, 'no response', `none within ${time} µs`);
    });
    return lone;
  }

  private isHealthy({ raft }: ControllerState): boolean {
    const { role, configuration, commit, durable, fixed } = raft;
    if (role.kind !== 'leader' || role.transfer !== null || role.firstIndex > commit || isOverloaded(raft))
      return false;
    return configuration.members.every((member) => {
      const state = asController(this.view.state(member.id));
      if (state === undefined || !isActiveAs(state.raft, member) || member.suffrage === 'staging')
        return false;
      const { operating, joining } = state.membership;
      const isIdle =
        !this.maySaveRequest(member.id) &&
        operating.forwarding.pending.length + operating.serving.operations.length === 0 &&
        joining.forwarding.pending.length + joining.leading.unbound.length === 0 &&
        joining.leading.job === null;
      const follows = state.raft.leader === raft.leader && state.raft.durable.term === durable.term;
      const peer = role.progress[member.id];
      const keepsUp =
        peer === undefined || (peer.mode === 'replicate' && commit - peer.match <= fixed.options.maxInflight);
      return isIdle && follows && keepsUp && state.raft.commit >= configuration.index;
    });
  }

  /** A node's state shows a request only once the step that has handled it is saved. */
  private maySaveRequest(node: number): boolean {
    const { view } = this;
    return view.savingSince(node) >= 0 && view.now - (this.askedAt[node] ?? -Infinity) <= this.entryTime;
  }

  private areConnected(nodes: readonly number[], since: Micros): boolean {
    return nodes.every((a) => nodes.every((b) => this.connectivity.heldSince('steady', a, b, since)));
  }
}

function isSameJoin(a: Change, b: Omit<JoinRequest, 'kind' | 'tag'>): boolean {
  return a.kind === 'join' && a.node === b.node && a.address === b.address && a.suffrage === b.suffrage;
}

/** Whether the request makes the leader hand over: a transfer, or the loss of its own vote. */
function movesLeadership({ body, leader, expected }: LoneRequest): boolean {
  if (body.kind === 'join' || expected !== 'changed') return false;
  return body.wish.verb === 'transfer-leadership' || body.wish.node === leader;
}

/** Whether a leader may refuse or delay a change because of its clients' load: a limit or a window is full. */
function isOverloaded({ role, durable, replica, fixed }: MemberState): boolean {
  if (role.kind !== 'leader') return false;
  const { maxPending, maxInflight } = fixed.options;
  const backlog = lastIndexOf(durable.log) - replica.applied;
  const clients = role.proposals.filter(({ kind }) => kind !== 'change').length;
  return (
    clients >= maxPending ||
    backlog > maxInflight ||
    role.progress.some((peer) => peer !== undefined && peer.inflight.length >= maxInflight)
  );
}
