import type { Call } from '../lab/actor.ts';

/** Matches the shape of a statement that asks for an exclusive lock. */
const EXCLUSIVE_LOCK =
  /\bfor (?:no key )?update\b|\b(?:pg_(?:try_)?advisory_(?:xact_)?|get_)lock ?\(|(?:^|; )lock /;
const SHARED_LOCK = /\bfor (?:key )?share\b|\bin share mode\b|_lock_shared ?\(/;

/** A lock that one request of a race holds, and the read of the other that should have waited for it. */
export interface OmittedLock {
  readonly lock: Call;
  readonly read: Call;
}

/**
 * Finds out whether a read has become stale in spite of a lock, because the other request writes without taking any.
 * That request must have read the locked table, or have a stale read itself. Otherwise the lock may be for something else.
 */
export function omittedLock(
  calls: readonly Call[],
  start: Call,
  isStale: (call: Call) => boolean,
): OmittedLock | undefined {
  const own = calls.filter(({ by }) => by === start.by);
  const other = calls.filter(({ by }) => by !== start.by);
  const at = own.indexOf(start);
  const write = own.findIndex(({ writes }, index) => index > at && writes.length > 0);
  const isHeld = (call: Call, index: number): boolean =>
    call.isInTransaction
      ? own.slice(index, write).every((each) => each.connection !== call.connection || each.isInTransaction)
      : /advisory_lock|get_lock/.test(call.shape);
  const lock = own.find(
    (call, index) => index <= at && EXCLUSIVE_LOCK.test(call.shape) && isHeld(call, index),
  );
  if (write < 0 || lock === undefined) return undefined;
  if (other.some(({ shape }) => EXCLUSIVE_LOCK.test(shape) || SHARED_LOCK.test(shape))) return undefined;
  const lastWrite = other.findLastIndex(({ writes }) => writes.length > 0);
  const reads = other.filter(({ writes }, index) => index < lastWrite && writes.length === 0);
  const read =
    reads.find((call) => call.reads.some((table) => lock.reads.includes(table))) ?? reads.find(isStale);
  return read && { lock, read };
}
