import type { Stream } from '../../../../../sim/index.ts';
import { entriesOf } from '../journal.ts';
import type { JournalEntry, DiskImage } from '../journal.ts';
import type { Volume } from '../volume.ts';
import { SECTOR, splitWrite } from './file-content.ts';

/**
 * A disk's state after a power loss, in a run that names no disk model. Stored traces and kept scenarios depend on
 * each of its draws. Everything that was synced survives. Of the rest:
 * - A prefix of the directory changes survives: a file system writes them to one journal, in order.
 * - A file's content survives up to some point in time, but some sectors may be older or newer.
 */
export function afterUnnamedPowerLoss(image: DiskImage, random: Stream): Volume {
  const entries = entriesOf(image);
  const volume = image.durable.copy();
  const first = (entries[0]?.position ?? 1) - 1;
  const last = first + entries.length;
  const synced = syncedIn(entries, volume);
  // Choose the journal position up to which directory changes survive, at least as far as they were synced.
  const names = random.int(Math.max(first, synced.names), last);
  const contents = new SurvivingContent([first, last], synced.files, random);
  for (const { change, position, at } of entries) {
    switch (change.kind) {
      case 'synced':
        break;
      case 'write':
        for (const part of splitWrite(change, SECTOR)) {
          if (position <= contents.until(change.node, Math.floor(part.position / SECTOR)))
            volume.apply(part, at);
        }
        break;
      case 'truncate':
        if (position <= contents.until(change.node)) volume.apply(change, at);
        break;
      case 'attributes':
      case 'link':
      case 'unlink':
      case 'rename':
        if (position <= names) volume.apply(change, at);
    }
  }
  return volume.copy();
}

/** The journal positions up to which changes are durable: for directory entries, and for each file. */
interface SyncedPositions {
  readonly names: number;
  readonly files: ReadonlyMap<number, number>;
}

function syncedIn(entries: readonly JournalEntry[], durable: Volume): SyncedPositions {
  const folders = new Set<number>();
  for (const { id, kind } of durable.nodes.values()) if (kind === 'folder') folders.add(id);
  const files = new Map<number, number>();
  let names = 0;
  for (const { change } of entries) {
    if (change.kind === 'link' && change.creates?.kind === 'folder') folders.add(change.node);
    if (change.kind !== 'synced') continue;
    if (folders.has(change.node)) names = Math.max(names, change.upTo);
    else files.set(change.node, Math.max(files.get(change.node) ?? 0, change.upTo));
  }
  return { names, files };
}

/** Decides up to which change each file's content has reached the disk. */
class SurvivingContent {
  private readonly positions: readonly [first: number, last: number];
  private readonly synced: ReadonlyMap<number, number>;
  private readonly random: Stream;
  private readonly drawn = new Map<string, number>();

  constructor(
    positions: readonly [first: number, last: number],
    synced: ReadonlyMap<number, number>,
    random: Stream,
  ) {
    this.positions = positions;
    this.synced = synced;
    this.random = random;
  }

  /**
   * Returns the journal position of the last change that survives, for a whole file or for one of its
   * sectors.
   */
  until(file: number, sector?: number): number {
    const key = `${file}/${sector ?? ''}`;
    const known = this.drawn.get(key);
    if (known !== undefined) return known;
    // Most sectors follow their file; one in four reaches the disk independently.
    const like = sector === undefined || this.random.chance(0.25) ? null : this.until(file);
    const [first, last] = this.positions;
    const until = like ?? this.random.int(Math.max(first, this.synced.get(file) ?? 0), last);
    this.drawn.set(key, until);
    return until;
  }
}
