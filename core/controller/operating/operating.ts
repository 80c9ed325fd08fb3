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
import { operatorRefusal } from './operate-context.ts';
import type {
  OperateContext,
  OperateMessage,
  OperateOutbox,
  OperateRequest,
  OperatorOutcome,
  OperatorRefusal,
  OperatorVerb,
} from './operate-context.ts';
import {
  NOT_SERVING,
  onOperationResponse,
  onOperatorRequest,
  nextOperationDeadline,
  checkOperations,
  operationsForTerm,
} from './serve-operator-requests.ts';
import type { RaftChangeResponse, LeaderOperations, SendOutcome } from './serve-operator-requests.ts';

/** A node's state for operator requests in its two roles: forwarder and leader. */
export interface OperatingState {
  readonly forwarding: ForwardingState<OperatorVerb>;
  readonly serving: LeaderOperations;
  /** Local time for which the timer is set; `Infinity` if it is not set. */
  readonly wakeAt: Micros;
}

/**
 * The initial state for operator requests. None of this state survives a crash, because clients retry their
 * requests.
 */
export const NO_OPERATIONS: OperatingState = {
  forwarding: NO_FORWARDED_REQUESTS,
  serving: NOT_SERVING,
  wakeAt: Infinity,
};

function makeState(
  forwarding: ForwardingState<OperatorVerb>,
  serving: LeaderOperations,
  wakeAt: Micros,
): OperatingState {
  return { forwarding, serving, wakeAt };
}

/** Handles an operator's request. */
export function onOperateRequest(
  state: OperatingState,
  id: number,
  request: OperateRequest,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  const forwarding = withRequest(state.forwarding, id, request.tag, request.wish, context.settings, context);
  if (forwarding === null) {
    respondRefused(id, request.tag, operatorRefusal('BUSY', 'too many requests wait here'), out);
    return state;
  }
  return runDueWork(makeState(forwarding, state.serving, state.wakeAt), context, out);
}

function respondRefused(request: number, tag: number, refusal: OperatorRefusal, out: OperateOutbox): void {
  out.respond(request, { kind: 'operated', tag, outcome: { kind: 'refused', refusal } });
}

/** Handles the timer for operator requests by running the retries and timeouts that are due. */
export function onOperateTimer(
  state: OperatingState,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  return runDueWork(makeState(state.forwarding, state.serving, Infinity), context, out);
}

/** Called when the leader, role, term or configuration changes, or the leader first commits in its term. */
export function onOperateContextChanged(
  state: OperatingState,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  return runDueWork(state, context, out);
}

/** Handles Raft's response to a membership change or a transfer. */
export function onRaftResponse(
  state: OperatingState,
  token: number,
  response: RaftChangeResponse,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  const next = asLeader(state, context, out, (sendOutcome) =>
    onOperationResponse(state.serving, token, response, context, sendOutcome, out),
  );
  return runDueWork(next, context, out);
}

/** Handles a message from another controller. */
export function onOperateMessage(
  state: OperatingState,
  from: NodeId,
  message: OperateMessage,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  return runDueWork(dispatchMessage(state, from, message, context, out), context, out);
}

function dispatchMessage(
  state: OperatingState,
  from: NodeId,
  message: OperateMessage,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  switch (message.kind) {
    case 'operate-ask':
      return onForwardedRequest(state, from, message, context, out);
    case 'operate-redirect':
      return makeState(onRedirect(state.forwarding, message, context), state.serving, state.wakeAt);
    case 'operate-done':
      return onDone(state, message.ask, message.index, message.unchanged, context, out);
    case 'operate-refused':
      return onRefused(state, message.ask, message.term, message.refusal, out);
  }
}

function onForwardedRequest(
  state: OperatingState,
  from: NodeId,
  message: Extract<OperateMessage, { kind: 'operate-ask' }>,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  const { ask: forwardId, wish: operation, firstLeader } = message;
  if (!context.leads || !isAddressedTo(context, message)) {
    out.send(from, redirect('operate-redirect', forwardId, context));
    return state;
  }
  const current = operationsForTerm(context.term, state.serving);
  return asLeader(state, context, out, (sendOutcome) =>
    onOperatorRequest(current, { from, forwardId }, firstLeader, operation, context, sendOutcome, out),
  );
}

/** Runs `work` as the leader. Responses to this node's own requests are not sent but handled locally afterwards. */
function asLeader(
  state: OperatingState,
  context: OperateContext,
  out: OperateOutbox,
  work: (sendOutcome: SendOutcome) => LeaderOperations,
): OperatingState {
  const local: { readonly ask: number; readonly term: number; readonly outcome: OperatorOutcome }[] = [];
  const serving = work(({ from, forwardId }, term, outcome) => {
    if (from === context.self) local.push({ ask: forwardId, term, outcome });
    else if (outcome.kind === 'done') {
      out.send(from, {
        kind: 'operate-done',
        ask: forwardId,
        index: outcome.index,
        unchanged: outcome.unchanged,
      });
    } else out.send(from, { kind: 'operate-refused', ask: forwardId, term, refusal: outcome.refusal });
  });
  let next = makeState(state.forwarding, serving, state.wakeAt);
  for (const { ask: forwardId, term, outcome } of local) {
    next =
      outcome.kind === 'done'
        ? onDone(next, forwardId, outcome.index, outcome.unchanged, context, out)
        : onRefused(next, forwardId, term, outcome.refusal, out);
  }
  return next;
}

function onDone(
  state: OperatingState,
  forwardId: number,
  index: number,
  unchanged: boolean,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  const forwarding = recordSuccess(state.forwarding, forwardId, index, unchanged);
  return respondToDueRequests(makeState(forwarding, state.serving, state.wakeAt), context, out);
}

function onRefused(
  state: OperatingState,
  forwardId: number,
  term: number,
  refusal: OperatorRefusal,
  out: OperateOutbox,
): OperatingState {
  const pending = findRefusedRequest(state.forwarding, forwardId, term);
  if (pending === undefined) return state;
  // An earlier leader also received the request and may have executed it: the outcome is unknown.
  const known = pending.firstTerm === term ? refusal : operatorRefusal('TIMEOUT', refusal.found);
  respondRefused(pending.request, pending.tag, known, out);
  return makeState(withoutRequest(state.forwarding, forwardId), state.serving, state.wakeAt);
}

/** Runs everything that is due or has become possible, then sets the timer for the next deadline. */
function runDueWork(state: OperatingState, context: OperateContext, out: OperateOutbox): OperatingState {
  // Requests of an earlier term are checked first: a transfer may still need a response, and the rest are
  // dropped with the leadership.
  const next = asLeader(state, context, out, (sendOutcome) =>
    checkOperations(state.serving, context, sendOutcome, out),
  );
  return armTimer(sendOperatorRequests(respondToDueRequests(next, context, out), context, out), context, out);
}

function respondToDueRequests(
  state: OperatingState,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  const forwarding = completeRequests(state.forwarding, context, (each, isDone) => {
    if (!isDone) respondRefused(each.request, each.tag, operatorRefusal(...timeoutError(each)), out);
    else {
      const outcome = { kind: 'done', index: each.succeededAt, unchanged: each.unchanged } as const;
      out.respond(each.request, { kind: 'operated', tag: each.tag, outcome });
    }
  });
  return forwarding === state.forwarding ? state : makeState(forwarding, state.serving, state.wakeAt);
}

function sendOperatorRequests(
  state: OperatingState,
  context: OperateContext,
  out: OperateOutbox,
): OperatingState {
  const { forwarding, dispatches } = takeDueRequests(state.forwarding, context.settings, context);
  let next = forwarding === state.forwarding ? state : makeState(forwarding, state.serving, state.wakeAt);
  for (const { to, forwardId, term, cluster, firstLeader, payload } of dispatches) {
    const message = {
      kind: 'operate-ask',
      ask: forwardId,
      term,
      cluster,
      firstLeader,
      wish: payload,
    } as const;
    if (to !== context.self) out.send(to, message);
    else if (context.leads) next = onForwardedRequest(next, to, message, context, out);
  }
  return next;
}

function armTimer(state: OperatingState, context: OperateContext, out: OperateOutbox): OperatingState {
  const due = Math.min(nextForwardingDeadline(state.forwarding), nextOperationDeadline(state.serving));
  if (due === state.wakeAt || due === Infinity) return state;
  out.operateAfter(Math.max(0, due - context.now));
  return makeState(state.forwarding, state.serving, due);
}
