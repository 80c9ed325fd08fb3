import { assert } from '../types/invariant.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { MachineTypes } from '../types/machine.ts';
import { NOT_FOUND } from '../types/sentinels.ts';
import type { Session, Sessions } from '../types/sessions.ts';

/** Returns the array position of the session with this id, or `NOT_FOUND`. */
export function findSession<M extends MachineTypes>(sessions: Sessions<M>, id: number): number {
  let low = 0;
  let high = sessions.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sessions[middle]?.id ?? 0) < id) low = middle + 1;
    else high = middle;
  }
  return sessions[low]?.id === id ? low : NOT_FOUND;
}

/**
 * Returns the session table with a new session, whose id is the log index `index`. If the table already has
 * `limit` sessions, the least recently used one is evicted.
 */
export function openSession<M extends MachineTypes>(
  sessions: Sessions<M>,
  index: LogIndex,
  limit: number,
): Sessions<M> {
  const opened: Session<M> = { id: index, sequence: 0, result: undefined, usedAt: index };
  const kept = sessions.slice();
  while (kept.length >= limit) kept.splice(leastRecentlyUsed(kept), 1);
  // Ids are log indexes, and entries are applied in order: the newest id is the largest.
  kept.push(opened);
  return kept;
}

/**
 * Returns the session table after the log entry at `index` has applied command number `sequence` of the
 * session at `position`, with its result cached for retries.
 */
export function recordResult<M extends MachineTypes>(
  sessions: Sessions<M>,
  position: number,
  sequence: number,
  result: M['Result'] | undefined,
  index: LogIndex,
): Sessions<M> {
  const session = sessions[position];
  assert(session !== undefined, 'a result is recorded for an open session');
  const changed = sessions.slice();
  changed[position] = { id: session.id, sequence, result, usedAt: index };
  return changed;
}

/**
 * Returns the array position of the least recently used session. There are no ties, because each log entry
 * uses at most one session.
 */
function leastRecentlyUsed<M extends MachineTypes>(sessions: Sessions<M>): number {
  let oldest = 0;
  for (let i = 1; i < sessions.length; i += 1) {
    if ((sessions[i]?.usedAt ?? 0) < (sessions[oldest]?.usedAt ?? 0)) oldest = i;
  }
  return oldest;
}
