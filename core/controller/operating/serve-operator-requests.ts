import type { Micros, NodeId } from '../../process/process.ts';
import type { Member, Refusal } from '../../raft/index.ts';
import {
  cachedResponse,
  EMPTY_RESPONSE_CACHE,
  withCachedResponse,
  mayBeEvicted,
} from '../forwarding/response-cache.ts';
import type { Requester } from '../forwarding/forwarding.ts';
import type { ResponseCache } from '../forwarding/response-cache.ts';
import { limitOf } from '../limits.ts';
import { operatorRefusal } from './operate-context.ts';
import type {
  OperateContext,
  OperateOutbox,
  OperatorOutcome,
  OperatorRefusalCode,
  OperatorVerb,
} from './operate-context.ts';

/** An operator request in progress at the leader. */
interface ActiveOperation {
  /** Correlates Raft's response with this request. */
  readonly token: number;
  readonly requester: Requester;
  readonly operation: OperatorVerb;
  /** The local time at which the leader gives up on the request. */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /** Whether the request was submitted to Raft, which has not responded yet. */
  readonly waiting: boolean;
  /**
   * Whether the request has already changed the configuration, for example by starting a learner's catch-up
   * before its promotion.
   */
  readonly hasChangedConfiguration: boolean;
  /** Whether Raft last refused the request because a required voter lags or does not respond. */
  readonly lacksVoters: boolean;
}

/** A leader's operator requests in progress. All but transfers are dropped at the end of its term. */
export interface LeaderOperations {
  readonly term: number;
  readonly count: number;
  readonly operations: readonly ActiveOperation[];
  readonly responses: ResponseCache<OperatorOutcome>;
}

/** The leader-side state for operator requests on a node that is not the leader. */
export const NOT_SERVING: LeaderOperations = {
  term: -1,
  count: 0,
  operations: [],
  responses: EMPTY_RESPONSE_CACHE,
};

/** Sends the outcome to a requester, which may be this node. `term` is that of the leader that received the request. */
export type SendOutcome = (requester: Requester, term: number, outcome: OperatorOutcome) => void;

/** Raft's response to a membership change or a transfer. */
export type RaftChangeResponse =
  | { readonly kind: 'changed' }
  | { readonly kind: 'transferred' }
  | { readonly kind: 'refused'; readonly reason: Refusal };

/** Handles a request at the leader. If no response is sent, the requester retries. */
export function onOperatorRequest(
  serving: LeaderOperations,
  requester: Requester,
  firstLeader: NodeId,
  operation: OperatorVerb,
  context: OperateContext,
  sendOutcome: SendOutcome,
  out: OperateOutbox,
): LeaderOperations {
  if (!context.ready) return serving;
  const cached = cachedResponse(serving.responses, context.term, requester.from, requester.forwardId);
  if (cached !== undefined) {
    sendOutcome(requester, context.term, cached);
    return serving;
  }
  if (mayBeEvicted(serving.responses, context.term, requester)) return serving;
  if (
    serving.operations.some(
      (active) =>
        active.requester.from === requester.from && active.requester.forwardId === requester.forwardId,
    )
  ) {
    return serving;
  }
  if (serving.operations.length >= limitOf('activeOperations', context)) return serving;
  const active: ActiveOperation = {
    token: serving.count,
    requester,
    operation,
    deadline: context.now + context.settings.leaderTimeout,
    retryAt: context.now,
    waiting: false,
    hasChangedConfiguration: false,
    lacksVoters: false,
  };
  const taken = { ...serving, count: serving.count + 1, operations: [...serving.operations, active] };
  const outcome = alreadyDone(operation, firstLeader, context);
  if (outcome !== null) {
    // A leader that was deposed without noticing it may hold outdated state.
    return context.holdsLease ? finishOperation(taken, active, outcome, context, sendOutcome, out) : serving;
  }
  return submitToRaft(taken, active, context, out);
}

function submitToRaft(
  serving: LeaderOperations,
  active: ActiveOperation,
  context: OperateContext,
  out: OperateOutbox,
): LeaderOperations {
  const { operation, token } = active;
  switch (operation.verb) {
    case 'remove':
      out.requestChange('operating', token, { kind: 'remove', id: operation.node });
      break;
    case 'set-suffrage':
      out.requestChange('operating', token, {
        kind: operation.suffrage === 'voter' ? 'promote' : 'demote',
        id: operation.node,
      });
      break;
    case 'transfer-leadership':
      out.requestTransfer('operating', token, operation.to);
      break;
  }
  return replaceOperation(
    serving,
    active,
    scheduleRetry(active, context, true, active.hasChangedConfiguration),
  );
}

function scheduleRetry(
  active: ActiveOperation,
  context: OperateContext,
  waiting: boolean,
  hasChangedConfiguration: boolean,
  lacksVoters = false,
): ActiveOperation {
  return {
    ...active,
    retryAt: context.now + context.settings.retryInterval,
    waiting,
    hasChangedConfiguration,
    lacksVoters,
  };
}

function replaceOperation(
  serving: LeaderOperations,
  active: ActiveOperation,
  next: ActiveOperation | null,
): LeaderOperations {
  const operations =
    next === null
      ? serving.operations.filter((each) => each.token !== active.token)
      : serving.operations.map((each) => (each.token === active.token ? next : each));
  return { ...serving, operations };
}

function finishOperation(
  serving: LeaderOperations,
  active: ActiveOperation,
  outcome: OperatorOutcome,
  context: OperateContext,
  sendOutcome: SendOutcome,
  out: OperateOutbox,
): LeaderOperations {
  out.note({ kind: 'operator-wish', wish: active.operation, outcome });
  sendOutcome(active.requester, serving.term, outcome);
  const { term, count, operations } = replaceOperation(serving, active, null);
  const cached = { from: active.requester.from, forwardId: active.requester.forwardId, response: outcome };
  // A request from an earlier term gets a response but is not cached: requests for that term are no longer accepted.
  const responses =
    term === context.term ? withCachedResponse(serving.responses, context, cached) : serving.responses;
  return { term, count, operations, responses };
}

/** Handles Raft's response to the membership change or transfer of an operator's request. */
export function onOperationResponse(
  serving: LeaderOperations,
  token: number,
  response: RaftChangeResponse,
  context: OperateContext,
  sendOutcome: SendOutcome,
  out: OperateOutbox,
): LeaderOperations {
  const active = serving.operations.find((each) => each.token === token);
  if (active === undefined) return serving;
  switch (response.kind) {
    case 'transferred': {
      const done = { kind: 'done', index: context.committedIndex, unchanged: false } as const;
      return finishOperation(serving, active, done, context, sendOutcome, out);
    }
    case 'changed':
      // Raft may have made a learner staging: it is a voter once it has caught up.
      return replaceOperation(serving, active, scheduleRetry(active, context, false, true));
    case 'refused':
      return onRefusal(serving, active, response.reason, context, sendOutcome, out);
  }
}

function onRefusal(
  serving: LeaderOperations,
  active: ActiveOperation,
  reason: Refusal,
  context: OperateContext,
  sendOutcome: SendOutcome,
  out: OperateOutbox,
): LeaderOperations {
  switch (reason) {
    case 'CHANGE_IN_PROGRESS':
    case 'BUSY':
    case 'NOT_CAUGHT_UP': {
      const lacksVoters = reason === 'NOT_CAUGHT_UP';
      return replaceOperation(
        serving,
        active,
        scheduleRetry(active, context, false, active.hasChangedConfiguration, lacksVoters),
      );
    }
    case 'NOT_LEADER':
    case 'UNKNOWN_OUTCOME':
      // The requester retries with the next leader.
      return replaceOperation(serving, active, null);
    case 'INVALID_CHANGE':
    case 'INCARNATION_REMOVED':
    case 'SESSION_EXPIRED':
    case 'STALE_SEQUENCE': {
      // A request that was begun has changed something, even if that was undone since.
      const code = active.hasChangedConfiguration ? 'TIMEOUT' : 'INVALID_CHANGE';
      const refusal = operatorRefusal(code, `the configuration does not take it: ${reason}`);
      return finishOperation(serving, active, { kind: 'refused', refusal }, context, sendOutcome, out);
    }
    case 'TRANSFER_FAILED': {
      const refusal = operatorRefusal('TRANSFER_FAILED', 'leadership was not taken over in time');
      return finishOperation(serving, active, { kind: 'refused', refusal }, context, sendOutcome, out);
    }
  }
}

/** Checks each operator request in progress at the leader, and completes it, times it out, or retries it. */
export function checkOperations(
  serving: LeaderOperations,
  context: OperateContext,
  sendOutcome: SendOutcome,
  out: OperateOutbox,
): LeaderOperations {
  let next = serving;
  for (const active of serving.operations) next = checkOperation(next, active, context, sendOutcome, out);
  return next;
}

function checkOperation(
  serving: LeaderOperations,
  active: ActiveOperation,
  context: OperateContext,
  sendOutcome: SendOutcome,
  out: OperateOutbox,
): LeaderOperations {
  const leads = context.leads && context.term === serving.term;
  if (leads && isFulfilled(active.operation, context)) {
    const done = { kind: 'done', index: context.committedIndex, unchanged: false } as const;
    return finishOperation(serving, active, done, context, sendOutcome, out);
  }
  if (context.now >= active.deadline) {
    const refusal = operatorRefusal(codeAtDeadline(active), 'the leader has not done it in time');
    return finishOperation(serving, active, { kind: 'refused', refusal }, context, sendOutcome, out);
  }
  // Raft reports a successful transfer only after it has stepped down.
  if (!leads)
    return active.operation.verb === 'transfer-leadership' && active.waiting
      ? serving
      : replaceOperation(serving, active, null);
  return active.waiting || context.now < active.retryAt
    ? serving
    : submitToRaft(serving, active, context, out);
}

function codeAtDeadline(active: ActiveOperation): OperatorRefusalCode {
  if (active.waiting || active.hasChangedConfiguration) return 'TIMEOUT';
  if (active.lacksVoters) return 'NOT_CAUGHT_UP';
  return active.operation.verb === 'transfer-leadership' ? 'TRANSFER_FAILED' : 'CHANGE_IN_PROGRESS';
}

/** Local time of the next retry or timeout; `Infinity` for none. */
export function nextOperationDeadline(serving: LeaderOperations): Micros {
  let due = Infinity;
  for (const active of serving.operations)
    due = Math.min(due, active.deadline, active.waiting ? Infinity : active.retryAt);
  return due;
}

/**
 * Returns the leader's state of operator requests for `term`. Requests from an earlier term are dropped,
 * because their senders retry them.
 */
export function operationsForTerm(term: number, before: LeaderOperations): LeaderOperations {
  if (before.term === term) return before;
  return { term, count: before.count, operations: [], responses: before.responses };
}

/** Returns the outcome of an operator's request that needs no change, or null if a change is needed. */
function alreadyDone(
  operation: OperatorVerb,
  firstLeader: NodeId,
  context: OperateContext,
): OperatorOutcome | null {
  if (operation.verb === 'set-suffrage' && memberOf(context.active, operation.node) === undefined) {
    const detail = `node ${operation.node} is no member`;
    return { kind: 'refused', refusal: operatorRefusal('NOT_A_MEMBER', detail) };
  }
  const done = { kind: 'done', index: context.committedIndex, unchanged: true } as const;
  if (operation.verb !== 'transfer-leadership') return isFulfilled(operation, context) ? done : null;
  // An earlier attempt, whose response was lost, may have made this node the leader. It must not transfer again.
  const moved = operation.to === null ? firstLeader !== context.self : operation.to === context.self;
  return moved ? done : null;
}

/**
 * Whether both the committed and the latest configuration are as requested, so that an acknowledged change is
 * visible.
 */
function isFulfilled(operation: OperatorVerb, context: OperateContext): boolean {
  switch (operation.verb) {
    case 'remove':
      return (
        memberOf(context.committed, operation.node) === undefined &&
        memberOf(context.active, operation.node) === undefined
      );
    case 'set-suffrage':
      return (
        memberOf(context.committed, operation.node)?.suffrage === operation.suffrage &&
        memberOf(context.active, operation.node)?.suffrage === operation.suffrage
      );
    case 'transfer-leadership':
      return false;
  }
}

function memberOf(members: readonly Member[], id: NodeId): Member | undefined {
  return members.find((member) => member.id === id);
}
