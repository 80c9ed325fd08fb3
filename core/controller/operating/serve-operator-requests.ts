import type { Micros, NodeId } from '../../process/process.ts';
import type { Member, Refusal } from '../../raft/index.ts';
import { answerTo, NO_ANSWERS, withAnswer } from '../asking/asked.ts';
import type { Answers, Asker } from '../asking/asked.ts';
import { operatorRefusal } from './operate-context.ts';
import type {
  OperateContext,
  OperateOutbox,
  OperatorOutcome,
  OperatorRefusalCode,
  OperatorVerb,
} from './operate-context.ts';

/** An operator request in progress at the leader. */
interface Work {
  /** Correlates Raft's response with this request. */
  readonly token: number;
  readonly asker: Asker;
  readonly operation: OperatorVerb;
  /** The local time at which the leader gives up on the request. */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /** Whether the request was submitted to Raft, which has not responded yet. */
  readonly waiting: boolean;
  /** Whether the request has already changed the configuration, for example by making a learner staging. */
  readonly begun: boolean;
  /** Whether Raft last refused the request because a required voter lags or does not respond. */
  readonly lacksVoters: boolean;
}

/** A leader's operator requests in progress. All but transfers are dropped at the end of its term. */
export interface Serving {
  readonly term: number;
  readonly count: number;
  readonly works: readonly Work[];
  readonly answers: Answers<OperatorOutcome>;
}

/** The leader-side state for operator requests on a node that is not the leader. */
export const NOT_SERVING: Serving = { term: -1, count: 0, works: [], answers: NO_ANSWERS };

/** Sends the outcome to a requester, which may be this node. `term` is that of the leader that received the request. */
export type Tell = (asker: Asker, term: number, outcome: OperatorOutcome) => void;

/** Raft's response to a membership change or a transfer. */
export type RaftAnswer =
  | { readonly kind: 'changed' }
  | { readonly kind: 'transferred' }
  | { readonly kind: 'refused'; readonly reason: Refusal };

const MAX_WORKS = 16;

/** Handles a request at the leader. If no response is sent, the requester retries. */
export function onOperatorRequest(
  serving: Serving,
  asker: Asker,
  firstLeader: NodeId,
  operation: OperatorVerb,
  context: OperateContext,
  tell: Tell,
  out: OperateOutbox,
): Serving {
  if (!context.ready) return serving;
  const given = answerTo(serving.answers, context.term, asker.from, asker.ask);
  if (given !== undefined) {
    tell(asker, context.term, given);
    return serving;
  }
  if (serving.works.some((work) => work.asker.from === asker.from && work.asker.ask === asker.ask)) {
    return serving;
  }
  if (serving.works.length >= MAX_WORKS) return serving;
  const work: Work = {
    token: serving.count,
    asker,
    operation,
    deadline: context.now + context.settings.leaderTimeout,
    retryAt: context.now,
    waiting: false,
    begun: false,
    lacksVoters: false,
  };
  const taken = { ...serving, count: serving.count + 1, works: [...serving.works, work] };
  const outcome = alreadyDone(operation, firstLeader, context);
  if (outcome !== null) {
    // A leader that was deposed without noticing it may hold outdated state.
    return context.holdsLease ? finished(taken, work, outcome, context, tell, out) : serving;
  }
  return attempted(taken, work, context, out);
}

function attempted(serving: Serving, work: Work, context: OperateContext, out: OperateOutbox): Serving {
  const { operation, token } = work;
  switch (operation.verb) {
    case 'remove':
      out.askChange('operating', token, { kind: 'remove', id: operation.node });
      break;
    case 'set-suffrage':
      out.askChange('operating', token, {
        kind: operation.suffrage === 'voter' ? 'promote' : 'demote',
        id: operation.node,
      });
      break;
    case 'transfer-leadership':
      out.askTransfer('operating', token, operation.to);
      break;
  }
  return replaced(serving, work, again(work, context, true, work.begun));
}

function again(
  work: Work,
  context: OperateContext,
  waiting: boolean,
  begun: boolean,
  lacksVoters = false,
): Work {
  return { ...work, retryAt: context.now + context.settings.retryInterval, waiting, begun, lacksVoters };
}

function replaced(serving: Serving, work: Work, next: Work | null): Serving {
  const works =
    next === null
      ? serving.works.filter((each) => each.token !== work.token)
      : serving.works.map((each) => (each.token === work.token ? next : each));
  return { ...serving, works };
}

function finished(
  serving: Serving,
  work: Work,
  outcome: OperatorOutcome,
  context: OperateContext,
  tell: Tell,
  out: OperateOutbox,
): Serving {
  out.note({ kind: 'operator-wish', wish: work.operation, outcome });
  tell(work.asker, serving.term, outcome);
  const { term, count, works } = replaced(serving, work, null);
  const given = { from: work.asker.from, ask: work.asker.ask, answer: outcome };
  // A request from an earlier term gets a response but is not cached: requests for that term are no longer accepted.
  const answers = term === context.term ? withAnswer(serving.answers, term, given) : serving.answers;
  return { term, count, works, answers };
}

/** Handles Raft's response to the membership change or transfer of an operator's request. */
export function onAnswer(
  serving: Serving,
  token: number,
  answer: RaftAnswer,
  context: OperateContext,
  tell: Tell,
  out: OperateOutbox,
): Serving {
  const work = serving.works.find((each) => each.token === token);
  if (work === undefined) return serving;
  switch (answer.kind) {
    case 'transferred': {
      const done = { kind: 'done', index: context.committedIndex, unchanged: false } as const;
      return finished(serving, work, done, context, tell, out);
    }
    case 'changed':
      // Raft may have made a learner staging: it is a voter once it has caught up.
      return replaced(serving, work, again(work, context, false, true));
    case 'refused':
      return onRefusal(serving, work, answer.reason, context, tell, out);
  }
}

function onRefusal(
  serving: Serving,
  work: Work,
  reason: Refusal,
  context: OperateContext,
  tell: Tell,
  out: OperateOutbox,
): Serving {
  switch (reason) {
    case 'CHANGE_IN_PROGRESS':
    case 'BUSY':
    case 'NOT_CAUGHT_UP': {
      const lacksVoters = reason === 'NOT_CAUGHT_UP';
      return replaced(serving, work, again(work, context, false, work.begun, lacksVoters));
    }
    case 'NOT_LEADER':
    case 'UNKNOWN_OUTCOME':
      // The requester retries with the next leader.
      return replaced(serving, work, null);
    case 'INVALID_CHANGE':
    case 'INCARNATION_REMOVED':
    case 'SESSION_EXPIRED':
    case 'STALE_SEQUENCE': {
      // A request that was begun has changed something, even if that was undone since.
      const code = work.begun ? 'TIMEOUT' : 'INVALID_CHANGE';
      const refusal = operatorRefusal(code, `the configuration does not take it: ${reason}`);
      return finished(serving, work, { kind: 'refused', refusal }, context, tell, out);
    }
    case 'TRANSFER_FAILED': {
      const refusal = operatorRefusal('TRANSFER_FAILED', 'leadership was not taken over in time');
      return finished(serving, work, { kind: 'refused', refusal }, context, tell, out);
    }
  }
}

/** Checks each operator request in progress at the leader, and completes it, times it out, or retries it. */
export function servingElapsed(
  serving: Serving,
  context: OperateContext,
  tell: Tell,
  out: OperateOutbox,
): Serving {
  let next = serving;
  for (const work of serving.works) next = looked(next, work, context, tell, out);
  return next;
}

function looked(
  serving: Serving,
  work: Work,
  context: OperateContext,
  tell: Tell,
  out: OperateOutbox,
): Serving {
  const leads = context.leads && context.term === serving.term;
  if (leads && isFulfilled(work.operation, context)) {
    const done = { kind: 'done', index: context.committedIndex, unchanged: false } as const;
    return finished(serving, work, done, context, tell, out);
  }
  if (context.now >= work.deadline) {
    const refusal = operatorRefusal(codeAtDeadline(work), 'the leader has not done it in time');
    return finished(serving, work, { kind: 'refused', refusal }, context, tell, out);
  }
  // Raft reports a successful transfer only after it has stepped down.
  if (!leads)
    return work.operation.verb === 'transfer-leadership' && work.waiting
      ? serving
      : replaced(serving, work, null);
  return work.waiting || context.now < work.retryAt ? serving : attempted(serving, work, context, out);
}

function codeAtDeadline(work: Work): OperatorRefusalCode {
  if (work.waiting || work.begun) return 'TIMEOUT';
  if (work.lacksVoters) return 'NOT_CAUGHT_UP';
  return work.operation.verb === 'transfer-leadership' ? 'TRANSFER_FAILED' : 'CHANGE_IN_PROGRESS';
}

/** Local time of the next retry or timeout; `Infinity` for none. */
export function servingDue(serving: Serving): Micros {
  let due = Infinity;
  for (const work of serving.works)
    due = Math.min(due, work.deadline, work.waiting ? Infinity : work.retryAt);
  return due;
}

/** The state for the leader of `term`: requests of an earlier term are dropped, as the requesters retry them. */
export function servingIn(term: number, before: Serving): Serving {
  if (before.term === term) return before;
  return { term, count: before.count, works: [], answers: before.answers };
}

/** Returns the outcome of an operator's request that needs no change, or null if a change is needed. */
function alreadyDone(
  operation: OperatorVerb,
  firstLeader: NodeId,
  context: OperateContext,
): OperatorOutcome | null {
  if (operation.verb === 'set-suffrage' && memberOf(context.active, operation.node) === undefined) {
    const found = `node ${operation.node} is no member`;
    return { kind: 'refused', refusal: operatorRefusal('NOT_A_MEMBER', found) };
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
