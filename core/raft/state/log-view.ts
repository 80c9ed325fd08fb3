import { assert } from '../types/invariant.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { Entry, Log, Term } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import { NO_INDEX } from '../types/sentinels.ts';

/** Returns a log without entries, whose compacted prefix ends at `baseIndex` and `baseTerm`. */
export function emptyLog<M extends MachineTypes>(baseIndex: LogIndex, baseTerm: Term): Log<M> {
  return { baseIndex, baseTerm, entries: [], length: 0 };
}

/** Returns the index of the log's last entry. For an empty log, this is the last compacted index. */
export function lastIndex<M extends MachineTypes>(log: Log<M>): LogIndex {
  return log.baseIndex + log.length;
}

/**
 * Returns the term of the log's last entry. For an empty log, this is the term of the last compacted entry.
 */
export function lastTerm<M extends MachineTypes>(log: Log<M>): Term {
  return termAt(log, log.baseIndex + log.length);
}

/** Returns the entry at `index`. Requires `baseIndex < index <= lastIndex`. */
export function entryAt<M extends MachineTypes>(log: Log<M>, index: LogIndex): Entry<M> {
  const position = index - log.baseIndex - 1;
  assert(position >= 0 && position < log.length, 'an entry is looked up within the log');
  const entry = log.entries[position];
  assert(entry !== undefined, 'a view is no longer than its array');
  return entry;
}

/** Returns the term of the entry at `index`. Requires `baseIndex <= index <= lastIndex`. */
export function termAt<M extends MachineTypes>(log: Log<M>, index: LogIndex): Term {
  return index === log.baseIndex ? log.baseTerm : entryAt(log, index).term;
}

/** Returns a new view of the log with `entry` appended. */
export function appendEntry<M extends MachineTypes>(log: Log<M>, entry: Entry<M>): Log<M> {
  const entries = appendable(log);
  entries.push(entry);
  return { baseIndex: log.baseIndex, baseTerm: log.baseTerm, entries, length: log.length + 1 };
}

/** Returns a new view of the log with `entries.slice(from)` appended. */
export function appendEntries<M extends MachineTypes>(
  log: Log<M>,
  entries: readonly Entry<M>[],
  from: number,
): Log<M> {
  const all = appendable(log);
  for (let i = from; i < entries.length; i += 1) {
    const entry = entries[i];
    assert(entry !== undefined, 'a batch of entries has no holes');
    all.push(entry);
  }
  return {
    baseIndex: log.baseIndex,
    baseTerm: log.baseTerm,
    entries: all,
    length: log.length + entries.length - from,
  };
}

/**
 * Returns an array to which entries can be pushed without changing any existing view. The longest view of an
 * array may grow it in place, because shorter views never read that far. Otherwise, or if the array is
 * frozen, it is copied.
 */
function appendable<M extends MachineTypes>(log: Log<M>): Entry<M>[] {
  const growable = log.entries.length === log.length && Object.isExtensible(log.entries);
  return growable ? (log.entries as Entry<M>[]) : log.entries.slice(0, log.length);
}

/**
 * Returns a view of the log without the entries after index `last`. Requires `baseIndex <= last <=
 * lastIndex`.
 */
export function truncateAfter<M extends MachineTypes>(log: Log<M>, last: LogIndex): Log<M> {
  const length = last - log.baseIndex;
  assert(length >= 0 && length <= log.length, 'a log is truncated within its bounds');
  return { baseIndex: log.baseIndex, baseTerm: log.baseTerm, entries: log.entries, length };
}

/**
 * Returns a view of the log without the entries up to and including index `base`. Requires `baseIndex <= base
 * <= lastIndex`.
 */
export function compactUpTo<M extends MachineTypes>(log: Log<M>, base: LogIndex): Log<M> {
  if (base === log.baseIndex) return log;
  const baseTerm = termAt(log, base);
  const entries = log.entries.slice(base - log.baseIndex, log.length);
  return { baseIndex: base, baseTerm, entries, length: entries.length };
}

/**
 * Returns at most `limit` entries, starting at index `first`. Requires `baseIndex < first <= lastIndex + 1`.
 */
export function entriesFrom<M extends MachineTypes>(
  log: Log<M>,
  first: LogIndex,
  limit: number,
): readonly Entry<M>[] {
  const start = first - log.baseIndex - 1;
  assert(start >= 0, 'compacted entries are never sent');
  // The common case is the newest entry alone, for which a literal is far cheaper than a slice.
  const newest = log.entries[start];
  if (newest !== undefined && start === log.length - 1 && limit > 0) return [newest];
  return log.entries.slice(start, Math.min(start + limit, log.length));
}

/** Returns the lowest uncompacted index whose entry has the same term as the entry at `index`. */
export function firstIndexOfTermAt<M extends MachineTypes>(log: Log<M>, index: LogIndex): LogIndex {
  const term = entryAt(log, index).term;
  let first = index;
  while (first - 1 > log.baseIndex && entryAt(log, first - 1).term === term) first -= 1;
  return first;
}

/**
 * Returns the highest index whose entry has exactly this term, or `NO_INDEX` if there is none. The last
 * compacted entry is included in the search.
 */
export function lastIndexOfTerm<M extends MachineTypes>(log: Log<M>, term: Term): LogIndex {
  // Terms never decrease along a log, so binary search finds the last entry of at most this term.
  let low = log.baseIndex - 1;
  let high = lastIndex(log);
  while (low < high) {
    const middle = low + Math.ceil((high - low) / 2);
    if (termAt(log, middle) <= term) low = middle;
    else high = middle - 1;
  }
  return low >= log.baseIndex && termAt(log, low) === term ? low : NO_INDEX;
}

/**
 * Returns whether a log whose last entry has `index` and `term` is at least as up to date as `log` (paper,
 * 5.4.1).
 */
export function isUpToDate<M extends MachineTypes>(log: Log<M>, index: LogIndex, term: Term): boolean {
  const ownTerm = lastTerm(log);
  return term > ownTerm || (term === ownTerm && index >= lastIndex(log));
}
