import type { Micros } from '../../../sim/index.ts';
import type { Operation } from '../protocols/protocol.ts';

/** The two requests of an experiment. A retry is `B`. */
export type ActorName = 'A' | 'B';

/** The kinds of server that a request can call. */
export type ServerKind = 'postgres' | 'mariadb' | 'sqlite' | 'mongodb' | 'redis' | 'http' | 'smtp';

/** Names a call of a request. A position would change with caches and throttled clean-ups. */
export interface CallName {
  readonly shape: string;
  /** How many calls of this shape the request has made before. */
  readonly occurrence: number;
}

/** An operation that a request has sent to a server. */
export interface Call extends Operation, CallName {
  readonly by: ActorName;
  readonly server: ServerKind;
  /** Lines such as `/shop/src/store.ts:41`, the innermost first; empty if they are not known. */
  readonly stack: readonly string[];
  /** The number of the event in which the server got it. */
  readonly event: number;
  /** Null until the server has replied. */
  result: string | null;
  isError: boolean;
  /** Whether its connection is in a transaction afterwards. */
  isInTransaction: boolean;
  /** Whether it waited for the other request. */
  wasBlocked: boolean;
  /** The fault that was injected here. */
  fault: FaultKind | null;
}

/** A connection breaks before the server gets a call or before its reply is sent, or the caller is killed then. */
export type FaultKind = 'break-before' | 'break-after' | 'kill-after';

/** A fault at one call. */
export interface CallFault {
  readonly kind: FaultKind;
  readonly at: CallName;
}

/** Whether a call has this name. */
export function isNamed(call: CallName, name: CallName | null | undefined): boolean {
  return call.shape === name?.shape && call.occurrence === name.occurrence;
}

/** The request that causes a call, and the lines of its code that led there. */
export interface Origin {
  readonly actor: Actor;
  /** The last stack of the user's code on the way here, the innermost line first. */
  readonly stack: readonly string[];
}

/** A request in progress. */
export class Actor {
  readonly name: ActorName;
  readonly calls: Call[] = [];
  /** 0: the connection was closed. Null: there is no response yet. */
  status: number | null = null;
  body = '';
  /** It is paused when it has made this call. */
  pauseAfter: CallName | null = null;
  /** Whether its calls are held back, and whether one is. */
  isPaused = false;
  isHeld = false;
  fault: CallFault | null = null;
  /** Whether its experiment is over: what it still causes counts as background work. */
  isOver = false;
  /** When it last made a call, or got a reply. */
  movedAt: Micros;
  /** The longest time between two such moments. */
  longestSilence: Micros = 0;

  constructor(name: ActorName, now: Micros) {
    this.name = name;
    this.movedAt = now;
  }

  /** The call that it waits for in a server, if any. */
  get pending(): Call | undefined {
    return this.calls.findLast(({ result, fault }) => result === null && fault === null);
  }

  recordActivity(now: Micros): void {
    this.longestSilence = Math.max(this.longestSilence, now - this.movedAt);
    this.movedAt = now;
  }
}
