import type { Micros } from '../../../../sim/index.ts';
import type { ServerKind } from '../../../programs/calls/call.ts';
import type { UserStack } from '../../../programs/runtime/labels/user-stack.ts';
import type { Operation } from '../../../programs/calls/protocols/protocol.ts';

/** The two requests of an experiment. A retry is `B`. */
export type ActorName = 'A' | 'B';

export type { ServerKind };

/**
 * Identifies a call of a request across experiments. Its position would not do, because caches and periodic
 * clean-ups add or remove calls.
 */
export interface CallName {
  readonly shape: string;
  /** How many calls of this shape the request has made before. */
  readonly occurrence: number;
}

/** An operation that a request has sent to a server. */
export interface Call extends Operation, CallName, Pick<Origin, 'isOfMiddleware' | 'createdAt'> {
  readonly by: ActorName;
  readonly server: ServerKind;
  /** Identifies its connection. In MongoDB, a transaction may use any connection, so this is the request itself. */
  readonly connection: object;
  /**
   * The source lines that made the call, such as `/shop/src/store.ts:41`, the innermost first. The list is
   * empty if they are unknown.
   */
  readonly stack: readonly string[];
  /** The number of the simulation event in which the server received the call. */
  readonly event: number;
  /** A description of the server's reply, or null until it has replied. */
  result: string | null;
  isError: boolean;
  /** Whether its connection is in a transaction afterwards. */
  isInTransaction: boolean;
  /** Whether it waited for the other request. */
  wasBlocked: boolean;
  /** The fault that was injected at this call, if any. */
  fault: FaultKind | null;
  /** Whether its connection may not be broken, so that no fault can be injected at it. */
  isUnbreakable?: boolean;
}

/**
 * The faults that can be injected at a call: its connection breaks before the server receives it, or before
 * the reply is sent, or the service is killed once the server has replied.
 */
export type FaultKind = 'break-before' | 'break-after' | 'kill-after';

/** A fault at one call. */
export interface CallFault {
  readonly kind: FaultKind;
  readonly at: CallName;
}

/** Whether a call has the given shape and occurrence. */
export function isNamed(call: CallName, name: CallName | null | undefined): boolean {
  return call.shape === name?.shape && call.occurrence === name.occurrence;
}

/** The request that causes a call, and the lines of its code that led there. */
export interface Origin extends UserStack {
  readonly actor: Actor;
  /** Whether a middleware is known to make the call, after the handler has ended its response. */
  readonly isOfMiddleware?: boolean;
}

/**
 * One request of an experiment, with its calls, its response and the point at which it is paused.
 *
 * A probe sets `pauseAfter` or `fault` right after it sends the request. `Traffic` appends the calls, and
 * sets `isPaused` when the call `pauseAfter` goes to its server. Only `Traffic.resume` may end a pause,
 * because it also releases the held calls. `Experiment` sets `status`, `body` and `isOver`. `interleave`
 * and `InPlaceLab` also start pauses, and `RequestWatcher` sets the `status` of a test's own request.
 */
export class Actor {
  readonly name: ActorName;
  readonly calls: Call[] = [];
  /**
   * The response's status. It is 0 if the connection was closed, null while the response is awaited, and
   * `NO_RESPONSE` once the experiment has given up on it.
   */
  status: number | null = null;
  body = '';
  /** The target of the response, if that is a redirect. */
  location: string | undefined;
  /** The call after which the request is paused, if any. */
  pauseAfter: CallName | null = null;
  /** Whether the request's further calls are held back. `isHeld` is set once such a call is waiting. */
  isPaused = false;
  isHeld = false;
  fault: CallFault | null = null;
  /** Whether the request's experiment has ended. Its later calls then count as background work. */
  isOver = false;
  /**
   * The start of the request's current silence: its last call, reply or response. It is also reset when the
   * request is resumed or found to be merely slow, which does not affect `longestSilence`.
   */
  movedAt: Micros;
  /** The longest interval so far in which the request made no call and received no reply. */
  longestSilence: Micros = 0;

  constructor(name: ActorName, now: Micros) {
    this.name = name;
    this.movedAt = now;
  }

  /** The request's latest call that has no reply yet, if any. */
  get pending(): Call | undefined {
    return this.calls.findLast(({ result, fault }) => result === null && fault === null);
  }

  recordActivity(now: Micros): void {
    this.longestSilence = Math.max(this.longestSilence, now - this.movedAt);
    this.movedAt = now;
  }
}
