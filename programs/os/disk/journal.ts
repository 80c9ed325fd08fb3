import type { Change, Volume } from './volume.ts';

/** A change that may not be durable yet, or a sync that has made others durable. */
export interface Entry {
  readonly before: Entry | null;
  /** Counts from 1, and goes on when older changes have become durable. */
  readonly position: number;
  readonly at: number;
  readonly change: Change | Synced;
}

/** All changes of a node up to a position are durable: of a file its content, of a folder its names. */
interface Synced {
  readonly kind: 'synced';
  readonly node: number;
  readonly upTo: number;
}

/**
 * What a disk holds, with all that has happened since everything on it was durable. It is never changed, so that the simulated
 * world can keep it as the durable image of a node. What of it a loss of power has spared is decided at the next start.
 */
export interface Image {
  readonly durable: Volume;
  readonly last: Entry | null;
}

/** The changes, the oldest first. */
export function entriesOf({ last }: Image): readonly Entry[] {
  const entries: Entry[] = [];
  for (let entry = last; entry !== null; entry = entry.before) entries.push(entry);
  return entries.reverse();
}
