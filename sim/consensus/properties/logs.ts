import { appliedIndexOf } from '../members/member-reader.ts';
import type { LogEntry, Member } from '../members/member-reader.ts';

/** Returns the entry at an index, or undefined if it is compacted or beyond the end. */
export function entryAt(log: readonly LogEntry[], index: bigint): LogEntry | undefined {
  const [first] = log;
  return first === undefined ? undefined : log[Number(index - first.index)];
}

/** Whether a log that ends with `last` is less up to date than one that ends with `other`. Null is an empty log. */
export function isBehind(last: LogEntry | null, other: LogEntry): boolean {
  return last === null || last.term < other.term || (last.term === other.term && last.index < other.index);
}

/** Whether a log certainly lacks an entry: it ends before it, or has another in its place. */
export function lacks(log: readonly LogEntry[], { index, term }: LogEntry): boolean {
  const last = log.at(-1);
  return last !== undefined && (last.index < index || (entryAt(log, index)?.term ?? term) !== term);
}

/** Whether a member has an entry neither in its log nor in its snapshot. */
export function isMissing(member: Member, entry: LogEntry): boolean {
  return appliedIndexOf(member) < entry.index && lacks(member.log, entry);
}

/** Formats an entry: `index 7 of term 2`. */
export function formatEntry({ index, term }: LogEntry): string {
  return `index ${index} of term ${term}`;
}

/** Formats a log by its last entry, which is null for an empty one. */
export function formatLogEnd(last: LogEntry | null): string {
  return last === null ? 'an empty log' : `a log up to ${formatEntry(last)}`;
}
