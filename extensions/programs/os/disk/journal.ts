import type { Change, Volume } from './volume.ts';

/** A journal entry: a change that may not be durable yet, or a sync that made earlier ones durable. */
export interface JournalEntry {
  readonly before: JournalEntry | null;
  /** The entry's sequence number, starting at 1. It is not reset when older changes become durable. */
  readonly position: number;
  readonly at: number;
  readonly change: Change | SyncRecord;
}

/**
 * Records that all changes to an inode up to a journal position are durable: a file's content, or a folder's
 * entries.
 */
export interface SyncRecord {
  readonly kind: 'synced';
  readonly node: number;
  readonly upTo: number;
  /** Default: `all`. */
  readonly scope?: SyncScope;
}

/** What a sync covers: `all` for `fsync`, and `data` for `fdatasync`, which may skip the inode's other metadata. */
export type SyncScope = 'all' | 'data';

/**
 * A disk's last fully durable state, and the journal of changes since. Immutable, so that the world can keep it as a
 * node's durable image. Which changes survive a power loss is decided at the next start.
 */
export interface DiskImage {
  readonly durable: Volume;
  readonly last: JournalEntry | null;
}

/** Returns the journal entries of a disk image, oldest first. */
export function entriesOf({ last }: DiskImage): readonly JournalEntry[] {
  const entries: JournalEntry[] = [];
  for (let entry = last; entry !== null; entry = entry.before) entries.push(entry);
  return entries.reverse();
}
