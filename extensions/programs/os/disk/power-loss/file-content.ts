import type { Stream } from '../../../../../sim/index.ts';
import { bytesAt } from '../volume.ts';
import type { Change, FileInode } from '../volume.ts';
import type { ContentChange, PlacedChange } from './history.ts';
import type { ContentBounds } from './survival.ts';

/** The bytes that a device writes atomically. */
export const SECTOR = 512;
/** The bytes that a file system allocates and writes back together. */
export const BLOCK = 4096;

/** The chance that a unit reaches the device independently of its file. */
const INDEPENDENT_SHARE = 0.25;

type Write = Extract<Change, { readonly kind: 'write' }>;

/** A size that a file can have, and the journal position of the write that has given it that size, or else 0. */
interface Size {
  readonly bytes: number;
  readonly writtenAt: number;
}

/** The changes that lead to a content, and the size to which the file is then cut or extended. */
interface Content {
  readonly changes: readonly PlacedChange[];
  readonly size: number;
}

/** The contents that one file can have after a power loss. */
export class PossibleContents {
  private readonly durable: FileInode | undefined;
  private readonly bounds: ContentBounds;
  private readonly truncations: readonly PlacedChange<Extract<Change, { readonly kind: 'truncate' }>>[];
  /** The parts of writes that can show in the file. */
  private readonly writes: readonly PlacedChange<Write>[];
  private readonly sizes: readonly Size[];

  /** `durable` is undefined for a new file. */
  constructor(
    durable: FileInode | undefined,
    steps: readonly PlacedChange<ContentChange>[],
    bounds: ContentBounds,
  ) {
    this.durable = durable;
    this.bounds = bounds;
    this.truncations = steps.flatMap(({ change, ...place }) =>
      change.kind === 'truncate' && place.position <= bounds.committed ? { ...place, change } : [],
    );
    this.writes = visibleWrites(steps, bounds);
    this.sizes = sizesOf(durable?.size ?? 0, steps, bounds);
  }

  /** The content if no data has been written back. */
  oldest(): Content {
    return this.contentWith(this.sizes[0] as Size, () => this.bounds.synced);
  }

  /** Draws one content. The newest size and the newest data are more likely than any other. */
  draw(random: Stream): Content {
    const { synced, written } = this.bounds;
    const size = random.chance(0.5) ? (this.sizes.at(-1) as Size) : random.pick(this.sizes);
    const common = random.chance(0.25) ? written : random.int(synced, written);
    const positions = new Map<number, number>();
    return this.contentWith(size, (index) => {
      if (!positions.has(index))
        positions.set(index, random.chance(INDEPENDENT_SHARE) ? random.int(synced, written) : common);
      return positions.get(index) ?? common;
    });
  }

  /** Whether a file has one of these contents. */
  includes(file: FileInode): boolean {
    const size = this.sizes.find(({ bytes }) => bytes === file.size);
    if (size === undefined) return false;
    const { synced, unit } = this.bounds;
    const kept = this.truncations.reduce((least, { change }) => Math.min(least, change.size), size.bytes);
    const base = this.durable?.data.subarray(0, kept) ?? Buffer.alloc(0);
    // Beyond this length, every possible content is a hole, and so must that of the file be.
    const reach = this.writes.reduce(
      (most, { change }) => Math.max(most, change.position + change.data.length),
      Math.max(base.length, file.data.length),
    );
    const wanted = bytesAt(file, 0, reach);
    const content = Buffer.concat([base], wanted.length);
    const matched = new Set<number>();
    const compare = (start: number): void => {
      if (content.subarray(start, start + unit).equals(wanted.subarray(start, start + unit)))
        matched.add(start);
    };
    for (const { position, change } of this.writes) {
      for (const part of splitWrite(change, unit)) {
        if (part.position >= content.length) break;
        // The unit may have reached the device just before this write.
        if (position > Math.max(synced, this.oldestAt(part.position, size)))
          compare(part.position - (part.position % unit));
        part.data.copy(content, part.position);
      }
    }
    for (let start = 0; start < content.length; start += unit) compare(start);
    return matched.size === Math.ceil(content.length / unit);
  }

  /** `positionOf` gives the journal position as of which each unit is on the device. */
  private contentWith(size: Size, positionOf: (unit: number) => number): Content {
    const { synced, unit } = this.bounds;
    const writes = this.writes.flatMap((write) =>
      write.position <= synced
        ? [write]
        : [...splitWrite(write.change, unit)]
            .filter(
              ({ position: offset }) =>
                write.position <=
                Math.max(positionOf(Math.floor(offset / unit)), this.oldestAt(offset, size)),
            )
            .map((change) => ({ ...write, change })),
    );
    return { changes: [...this.truncations, ...writes], size: size.bytes };
  }

  /** The position of the write that a file of this size is certain to have at an offset, or 0. */
  private oldestAt(offset: number, { bytes, writtenAt }: Size): number {
    const isInLastBlock = Math.floor(offset / BLOCK) === Math.floor((bytes - 1) / BLOCK);
    return this.bounds.growsAfterData && isInLastBlock ? writtenAt : 0;
  }
}

/** Splits a write at the multiples of `unit`. */
export function* splitWrite(write: Write, unit: number): Generator<Write> {
  const { position, data } = write;
  for (let at = 0; at < data.length;) {
    const end = Math.min(data.length, at + unit - ((position + at) % unit));
    yield { ...write, position: position + at, data: data.subarray(at, end) };
    at = end;
  }
}

/**
 * Cuts the writes to what can be read afterwards. A later truncation that survives frees their blocks. After an earlier
 * one that is lost, they have gone to new blocks, to which the file on the device does not refer.
 */
function visibleWrites(
  steps: readonly PlacedChange<ContentChange>[],
  { committed, written }: ContentBounds,
): readonly PlacedChange<Write>[] {
  const cut = (some: readonly PlacedChange<ContentChange>[]): PlacedChange<Write>[] => {
    let limit = Infinity;
    return some.flatMap(({ change, ...place }) => {
      if (change.kind === 'truncate') limit = Math.min(limit, change.size);
      if (change.kind === 'truncate' || change.position >= limit) return [];
      return { ...place, change: { ...change, data: change.data.subarray(0, limit - change.position) } };
    });
  };
  return [
    ...cut(steps.filter(({ position }) => position <= committed).reverse()).reverse(),
    ...cut(steps.filter(({ position }) => position > committed && position <= written)),
  ];
}

/** The possible sizes, oldest first. A long write can reach the device block by block. */
function sizesOf(
  initial: number,
  steps: readonly PlacedChange<ContentChange>[],
  bounds: ContentBounds,
): readonly Size[] {
  let sizes: Size[] = [{ bytes: initial, writtenAt: 0 }];
  let current = initial;
  for (const { position, change } of steps) {
    if (position > (bounds.cutAt ?? bounds.committed)) break;
    const end =
      change.kind === 'write' ? Math.max(current, change.position + change.data.length) : change.size;
    const isCommitted = position <= bounds.committed;
    if (isCommitted && (change.kind === 'truncate' || position <= bounds.sized))
      sizes = [{ bytes: end, writtenAt: 0 }];
    else if (isCommitted && change.kind === 'write' && end > current) {
      const from = Math.max(current, change.position);
      for (let bytes = from - (from % BLOCK) + BLOCK; bytes < end; bytes += BLOCK)
        sizes.push({ bytes, writtenAt: position });
      sizes.push({ bytes: end, writtenAt: position });
    }
    current = end;
  }
  return sizes.some(({ bytes }) => bytes > current) ? [...sizes, { bytes: current, writtenAt: 0 }] : sizes;
}
