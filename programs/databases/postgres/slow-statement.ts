import type { Timer } from '../../runtime/timer-queue.ts';
import type { Message } from './messages.ts';

/** A statement that takes virtual time. The real server gets it only at the end of that time. */
export interface SlowStatement {
  readonly exchange: readonly Message[];
  readonly timer: Timer;
}

/** Statements that do no work in which a cancel request could interrupt them. */
const INSTANT = /^\s*(?:$|(?:begin|start|commit|end|rollback|abort|savepoint|release|set|reset|discard)\b)/i;

/** The name of a cursor that does not exist. Using it makes the server fail at a chosen message. */
const MISSING = 'lockstep_canceled';

const message = (kind: string, body: string): Message => ({ kind, body: Buffer.from(body) });

const CANCELED = message(
  'E',
  ['SERROR', 'VERROR', 'C57014', 'Mcanceling statement due to user request', 'RProcessInterrupts', '\0'].join(
    '\0',
  ),
);

const executes = ({ kind }: Message): boolean => kind === 'Q' || kind === 'E';

/** Whether these messages execute a statement that can take time, and end with a request for ReadyForQuery. */
export function canBeSlow(exchange: readonly Message[], [first = '']: readonly string[]): boolean {
  const last = exchange.at(-1)?.kind;
  return (last === 'Q' || last === 'S') && exchange.some(executes) && !INSTANT.test(first);
}

/**
 * Returns the messages that make the server act as if the statement had been canceled: it is parsed and bound, but
 * then fails, which aborts its transaction. {@link withCancelError} corrects the error in the response.
 */
export function asCanceled(exchange: readonly Message[]): readonly Message[] {
  const before = exchange.slice(0, exchange.findIndex(executes));
  return exchange.at(-1)?.kind === 'Q'
    ? [...before, message('Q', `close ${MISSING}\0`)]
    : [...before, message('E', `${MISSING}\0\0\0\0\0`), message('S', '')];
}

/** Replaces the error that {@link asCanceled} has caused with that of a cancel request. */
export function withCancelError(response: Message): Message {
  return response.kind === 'E' && response.body.includes(MISSING) ? CANCELED : response;
}
