import type { Micros } from '../../../../sim/index.ts';
import type { Bound } from './bindings.ts';
import type { Connection } from './connection.ts';

/** Node's default for the `backlog` of `listen`. */
export const DEFAULT_BACKLOG = 511;

/** A listening TCP socket. */
export interface Listener extends Bound {
  readonly accept: (connection: Connection) => void;
  /** The length of the accept queue. */
  backlog: number;
  /** Whether the listener keeps the program alive. */
  isReferenced: boolean;
  /** The number of connection requests that arrived at the instant `at`, before the program could accept any of them. */
  queue?: { readonly at: Micros; readonly length: number };
}

/**
 * Counts a connection request, and returns whether Linux would drop it. Requests that wait for a busy or paused program are all
 * handled at one instant, and the accept queue has room for one more than its backlog.
 */
export function overflows(listener: Listener, now: Micros): boolean {
  const length = listener.queue?.at === now ? listener.queue.length : 0;
  listener.queue = { at: now, length: length + 1 };
  return length > listener.backlog;
}
