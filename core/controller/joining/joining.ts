import type { Micros, NodeId } from '../../process/process.ts';
import {
  completeRequests,
  nextForwardingDeadline,
  takeDueRequests,
  NO_FORWARDED_REQUESTS,
  isAddressedTo,
  onRedirect,
  findRefusedRequest,
  recordSuccess,
  withoutRequest,
  withRequest,
  redirect,
  timeoutError,
} from '../forwarding/forwarding.ts';
import type { ForwardingState } from '../forwarding/forwarding.ts';
import { onBound, onNotBound, checkBindingTimeouts, trackUnboundMembers } from './bind-members.ts';
import {
  advanceJob,
  checkJobTimeout,
  onEntryResponse,
  onCheckResponse,
  onNotReserved,
  onReserved,
  endNote,
} from './join-steps.ts';
import type { ChangeResponse, SendOutcome } from './join-steps.ts';
import { blankJoinDurable, refusal } from './join-context.ts';
import type {
  JoinContext,
  JoinMessage,
  JoinOutbox,
  JoinOutcome,
  JoinParams,
  JoinRefusal,
  JoinRequest,
  JoinDurable,
} from './join-context.ts';
import { nextLeaderDeadline, NOT_LEADING } from './leader-join-state.ts';
import type { LeaderJoinState } from './leader-join-state.ts';
import {
  checkDataOf,
  liveReservation,
  onBind,
  onRelease,
  onRemoved,
  onReserve,
  onMembershipQuery,
  nextTargetDeadline,
  checkTargetTimeouts,
} from './target.ts';
import type { JoinTarget } from './target.ts';
import { onJoinRequestAtLeader } from './start-join.ts';

/**
 * Starts the join component. If the disk records that this node has joined a cluster but lacks the matching
 * Raft state, that state is created again.
 */
export function startJoining(disk: JoinDurable | null, context: JoinContext, out: JoinOutbox): JoiningState {
  const durable = disk ?? blankJoinDurable(context.startIncarnation);
  if (durable.cluster !== 0 && context.incarnation !== durable.ticket)
    out.bind(durable.cluster, durable.ticket, durable);
  const nextQueryAt = context.now + context.settings.standingInterval;
  return armTimer(
    makeState(NO_FORWARDED_REQUESTS, NOT_LEADING, { durable, nextQueryAt }, Infinity),
    context,
    out,
  );
}

/** Handles a join request from an operator, or this node's own automatic one. */
export function onJoinRequest(
  state: JoiningState,
  id: number,
  request: JoinRequest,
  context: JoinContext,
  out: JoinOutbox,
): JoiningState {
  const refuse = (why: JoinRefusal): JoiningState => {
    noteRefused(request.node, why, context, out);
    respondRefused(id, request.tag, why, out);
    return state;
  };
  const address = context.settings.parseAddress(request.address);
  if (address === null) return refuse(refusal('INVALID_ADDRESS', `'${request.address}' is no address`));
  const params: JoinParams = { node: request.node, address, suffrage: request.suffrage };
  const forwarding = withRequest(state.forwarding, id, request.tag, params, context.settings, context);
  if (forwarding === null) return refuse(refusal('JOIN_IN_PROGRESS', 'too many requests wait here'));
  return runDueWork(withForwarding(state, forwarding), context, out);
}

/** Handles the join timer by running the retries and timeouts that are due. */
export function onJoinTimer(state: JoiningState, context: JoinContext, out: JoinOutbox): JoiningState {
  return runDueWork(makeState(state.forwarding, state.leading, state.target, Infinity), context, out);
}

/**
 * Lets the join component react to a change of the leader, role, term or configuration, to a new record that
 * a member has started Raft, or to the leader's first commit in its term.
 */
export function onJoinContextChanged(
  state: JoiningState,
  context: JoinContext,
  out: JoinOutbox,
): JoiningState {
  return runDueWork(state, context, out);
}

/** Handles Raft's response to a membership change. */
export function onChangeResponse(
  state: JoiningState,
  ticket: number,
  response: ChangeResponse,
  context: JoinContext,
  out: JoinOutbox,
): JoiningState {
  const next = asLeader(state, context, out, (sendOutcome) =>
    onEntryResponse(state.leading, ticket, response, context, sendOutcome, out),
  );
  return runDueWork(next, context, out);
}

/** Handles a join message from another controller. */
export function onJoinMessage(
  state: JoiningState,
  from: NodeId,
  message: JoinMessage,
  context: JoinContext,
  out: JoinOutbox,
): JoiningState {
  return runDueWork(dispatchMessage(state, from, message, context, out), context, out);
}

function dispatchMessage(
  state: JoiningState,
  from: NodeId,
  message: JoinMessage,
  context: JoinContext,
  out: JoinOutbox,
): JoiningState {
  const { forwarding, leading, target, wakeAt } = state;
  switch (message.kind) {
    case 'join-ask':
      return onForwardedRequest(state, from, message, context, out);
    case 'join-redirect':
      return makeState(onRedirect(forwarding, message, context), leading, target, wakeAt);
    case 'join-done':
      return withForwarding(
        state,
        onDone(forwarding, message.ask, message.index, message.repeated, context, out),
      );
    case 'join-refused':
      return withForwarding(state, onRefused(forwarding, message.ask, message.term, message.refusal, out));
    case 'join-check': {
      const checkData = checkDataOf(message.layer, target.durable, context);
      out.send(from, {
        kind: 'join-finding',
        join: message.join,
        finding: checkData,
        disk: target.durable.incarnation,
      });
      return state;
    }
    case 'join-reserve':
      return makeState(forwarding, leading, onReserve(target, from, message, context, out), wakeAt);
    case 'join-release':
      return makeState(forwarding, leading, onRelease(target, message, out), wakeAt);
    case 'join-bind':
      return makeState(forwarding, leading, onBind(target, from, message, context, out), wakeAt);
    case 'join-standing':
      onMembershipQuery(from, message, context, out);
      return state;
    case 'join-removed':
      return makeState(forwarding, leading, onRemoved(target, message.cluster, message.ticket, out), wakeAt);
    case 'join-finding':
    case 'join-reserved':
    case 'join-not-reserved':
    case 'join-bound':
    case 'join-not-bound':
      if (!context.leads) return state;
      return asLeader(state, context, out, (sendOutcome) =>
        onTargetResponse(leading, from, message, context, sendOutcome, out),
      );
  }
}

function onForwardedRequest(
  state: JoiningState,
  from: NodeId,
  message: Extract<JoinMessage, { kind: 'join-ask' }>,
  context: JoinContext,
  out: JoinOutbox,
): JoiningState {
  const { ask: forwardId, question: params } = message;
  if (!context.leads || !isAddressedTo(context, message)) {
    out.send(from, redirect('join-redirect', forwardId, context));
    return state;
  }
  return asLeader(state, context, out, (sendOutcome) =>
    onJoinRequestAtLeader(state.leading, { from, forwardId }, params, context, sendOutcome, out),
  );
}

/** Handles, at the leader, a response from the node that is being joined. */
function onTargetResponse(
  leading: LeaderJoinState,
  from: NodeId,
  message: Extract<
    JoinMessage,
    { kind: 'join-finding' | 'join-reserved' | 'join-not-reserved' | 'join-bound' | 'join-not-bound' }
  >,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  switch (message.kind) {
    case 'join-finding':
      return onCheckResponse(leading, from, message.join, message.finding, context, sendOutcome, out);
    case 'join-reserved':
      return onReserved(leading, from, message, context, out);
    case 'join-not-reserved':
      return onNotReserved(leading, from, message, context, sendOutcome, out);
    case 'join-bound':
      if (message.cluster !== context.cluster) return leading;
      return onBound(leading, from, message.ticket, message.address, context, out);
    case 'join-not-bound':
      if (message.cluster !== context.cluster) return leading;
      return onNotBound(leading, from, message.ticket, message.why, context, out);
  }
}

/** Runs `work` as the leader. Responses to this node's own requests are not sent but handled locally afterwards. */
function asLeader(
  state: JoiningState,
  context: JoinContext,
  out: JoinOutbox,
  work: (sendOutcome: SendOutcome) => LeaderJoinState,
): JoiningState {
  const local: { readonly ask: number; readonly outcome: JoinOutcome }[] = [];
  const leading = work(({ from, forwardId }, outcome) => {
    if (from === context.self) local.push({ ask: forwardId, outcome });
    else if (outcome.kind === 'joined') {
      out.send(from, { kind: 'join-done', ask: forwardId, index: outcome.index, repeated: outcome.repeated });
    } else {
      out.send(from, { kind: 'join-refused', ask: forwardId, term: context.term, refusal: outcome.refusal });
    }
  });
  let forwarding = state.forwarding;
  for (const { ask: forwardId, outcome } of local) {
    forwarding =
      outcome.kind === 'joined'
        ? onDone(forwarding, forwardId, outcome.index, outcome.repeated, context, out)
        : onRefused(forwarding, forwardId, context.term, outcome.refusal, out);
  }
  return makeState(forwarding, leading, state.target, state.wakeAt);
}

function withForwarding(state: JoiningState, forwarding: ForwardingState<JoinParams>): JoiningState {
  return forwarding === state.forwarding
    ? state
    : makeState(forwarding, state.leading, state.target, state.wakeAt);
}

/**
 * Runs the join component's due retries and timeouts, and responds to the join requests that are complete.
 * Then sets the timer for the next deadline.
 */
function runDueWork(state: JoiningState, context: JoinContext, out: JoinOutbox): JoiningState {
  const { cluster, ticket } = state.target.durable;
  const own = context.removed ? onRemoved(state.target, cluster, ticket, out) : state.target;
  const elapsed = makeState(
    state.forwarding,
    state.leading,
    checkTargetTimeouts(own, context, out),
    state.wakeAt,
  );
  const next = asLeader(elapsed, context, out, (sendOutcome) =>
    runLeaderWork(state.leading, context, sendOutcome, out),
  );
  const responded = withForwarding(next, respondToDueRequests(next.forwarding, context, out));
  return armTimer(forwardDueRequests(responded, context, out), context, out);
}

function runLeaderWork(
  before: LeaderJoinState,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  // A leader that steps down drops its joins: the next leader finds the unfinished ones in the configuration.
  if (!context.leads) return before.term < 0 ? before : NOT_LEADING;
  const leading: LeaderJoinState =
    before.term === context.term ? before : { ...NOT_LEADING, term: context.term };
  const advanced = checkJobTimeout(advanceJob(leading, context, sendOutcome, out), context, sendOutcome, out);
  return checkBindingTimeouts(trackUnboundMembers(advanced, context, out), context, out);
}

function forwardDueRequests(state: JoiningState, context: JoinContext, out: JoinOutbox): JoiningState {
  const { forwarding, dispatches } = takeDueRequests(state.forwarding, context.settings, context);
  const disk = state.target.durable.incarnation;
  let next = withForwarding(state, forwarding);
  for (const { to, forwardId, term, cluster, payload } of dispatches) {
    const message = { kind: 'join-ask', ask: forwardId, term, cluster, question: payload, disk } as const;
    if (to !== context.self) out.send(to, message);
    else if (context.leads) next = onForwardedRequest(next, to, message, context, out);
  }
  return next;
}

function armTimer(state: JoiningState, context: JoinContext, out: JoinOutbox): JoiningState {
  const due = Math.min(
    nextForwardingDeadline(state.forwarding),
    nextLeaderDeadline(state.leading),
    nextTargetDeadline(state.target),
  );
  if (due === state.wakeAt || due === Infinity) return state;
  out.joinAfter(Math.max(0, due - context.now));
  return makeState(state.forwarding, state.leading, state.target, due);
}

/** The join requests that this node is forwarding to the leader. */
type ForwardedJoins = ForwardingState<JoinParams>;

/** Handles the leader's success response. The client gets its response once the change is visible locally. */
function onDone(
  forwarding: ForwardedJoins,
  forwardId: number,
  index: number,
  repeated: boolean,
  context: JoinContext,
  out: JoinOutbox,
): ForwardedJoins {
  return respondToDueRequests(recordSuccess(forwarding, forwardId, index, repeated), context, out);
}

/** Passes the leader's refusal on to the client. */
function onRefused(
  forwarding: ForwardedJoins,
  forwardId: number,
  term: number,
  why: JoinRefusal,
  out: JoinOutbox,
): ForwardedJoins {
  const pending = findRefusedRequest(forwarding, forwardId, term);
  if (pending === undefined) return forwarding;
  respondRefused(pending.request, pending.tag, why, out);
  return withoutRequest(forwarding, forwardId);
}

/**
 * Logs the refusal of a join request that this node has refused itself, so that no leader has logged it
 * (requirement S2.6).
 */
function noteRefused(node: NodeId, why: JoinRefusal, context: JoinContext, out: JoinOutbox): void {
  out.note(endNote(context, -1, node, { kind: 'refused', refusal: why }));
}

/** Responds to a join request with a refusal. */
function respondRefused(request: number, tag: number, why: JoinRefusal, out: JoinOutbox): void {
  out.respond(request, { kind: 'joined', tag, outcome: { kind: 'refused', refusal: why } });
}

/** Responds to the requests whose success is visible locally, and to those that have timed out. */
function respondToDueRequests(
  forwarding: ForwardedJoins,
  context: JoinContext,
  out: JoinOutbox,
): ForwardedJoins {
  return completeRequests(forwarding, context, (each, isDone) => {
    if (isDone) {
      const outcome = { kind: 'joined', index: each.succeededAt, repeated: each.unchanged } as const;
      out.respond(each.request, { kind: 'joined', tag: each.tag, outcome });
      return;
    }
    const why = refusal(...timeoutError(each));
    noteRefused(each.payload.node, why, context, out);
    respondRefused(each.request, each.tag, why, out);
  });
}

/**
 * A node's join state in its three roles: as the forwarder of join requests, as the leader that performs
 * joins, and as the target, the node that is being joined.
 */
export interface JoiningState {
  readonly forwarding: ForwardedJoins;
  readonly leading: LeaderJoinState;
  readonly target: JoinTarget;
  /** Local time for which the timer is set; `Infinity` if it is not set. */
  readonly wakeAt: Micros;
}

/** Builds the join component's state, with its fields in a fixed order. */
function makeState(
  forwarding: ForwardedJoins,
  leading: LeaderJoinState,
  target: JoinTarget,
  wakeAt: Micros,
): JoiningState {
  return { forwarding, leading, target, wakeAt };
}

/** Whether a cluster has reserved this node, which takes no part in a bootstrap meanwhile. */
export function isReserved(state: JoiningState, now: Micros): boolean {
  return liveReservation(state.target.durable, now) !== null;
}

/**
 * Marks that this node votes or has become a voter, so that it no longer resets itself after a removal. The flag must
 * be persisted together with the vote.
 */
export function markVoted(state: JoiningState): JoiningState {
  const { durable, nextQueryAt } = state.target;
  if (durable.cluster === 0 || durable.voted) return state;
  const voted: JoinDurable = { ...durable, voted: true };
  return makeState(state.forwarding, state.leading, { durable: voted, nextQueryAt }, state.wakeAt);
}
