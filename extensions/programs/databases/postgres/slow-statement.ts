import type { Timer } from '../../runtime/timer-queue.ts';
import type { Message } from './messages.ts';
import type { Kernel } from '../../runtime/kernel.ts';

/** A statement that takes virtual time. The real server gets it only at the end of that time. */
export interface SlowStatement {
  readonly exchange: readonly Message[];
  readonly timer: Timer;
}

/** The part of a session that slow statements use. */
interface SlowSession {
  slow: SlowStatement | null;
  /** Delivers each cancel request that waits for the session's next statement. */
  readonly lateCancels: Set<() => void>;
}

/** The longest delay of a cancel request, as a multiple of that of a statement. */
const MAX_CANCEL_DELAY = 3;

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

/** Makes a statement the session's slow one, until the timer fires or a cancel request arrives. */
export function beginSlow(session: SlowSession, exchange: readonly Message[], timer: Timer): void {
  session.slow = { exchange, timer };
  for (const deliver of session.lateCancels) deliver();
}

/**
 * Delays a cancel request if statements take time in this run, and returns whether they do. Half of the requests aim
 * at the worst moment: the start of the session's next statement, if that comes soon enough.
 */
export function delayCancel(kernel: Kernel, target: SlowSession | undefined, cancel: () => void): boolean {
  const latency = kernel.out.profile?.statementLatency;
  if (latency === undefined || target === undefined) return false;
  const isLate = kernel.random.chance(0.5);
  const deliver = (): void => {
    timer.callback = null;
    target.lateCancels.delete(deliver);
    cancel();
  };
  const timer = kernel.after(isLate ? MAX_CANCEL_DELAY * latency[1] : kernel.random.int(...latency), deliver);
  if (isLate) target.lateCancels.add(deliver);
  return true;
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
