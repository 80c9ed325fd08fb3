import { open, readdir, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { PRIVATE_FILE, syncFolder } from '../../storage/durable-folder.ts';
import { checkHolds } from '../../storage/file-in-place.ts';
import { recordOf, textOf } from '../../storage/records.ts';
import { missingFile } from '../../storage/state-file-error.ts';
import { storedRecords } from '../../storage/stored-records.ts';
import { PART_BYTES } from '../machine-host.ts';
import { RECORD_SIZE } from './snapshot-file.ts';

/**
 * Consecutive command batches from the journal, as a JSON array. `first` and `end` are the numbers of batches
 * that the machine had applied before and after them.
 */
export interface Batches {
  readonly first: number;
  readonly end: number;
  readonly text: string;
}

/** The location of a journal record in its segment file, and the range of positions that it covers. */
interface RecordLocation {
  readonly first: number;
  readonly end: number;
  /**
   * The number of command batches that precede the record's segment file, which also determines that file's
   * name.
   */
  readonly segment: number;
  readonly offset: number;
  readonly bytes: number;
  /** Whether the record contains further batches beyond `end`, which must be ignored. */
  readonly isCut: boolean;
}

/**
 * Returns the name of the journal segment file whose first command batch follows `position` earlier batches.
 */
export function segmentName(first: number): string {
  return `commands-${first}`;
}

/**
 * An on-disk log of the command batches that a streaming machine has applied, split into segment files. A
 * segment is valid up to the position at which the next one begins, and only the process that created it
 * appends to it. No segment is therefore ever truncated or overwritten, and a hard link preserves it.
 *
 * A batch counts in `position` as soon as it is added. It waits in `unwritten` until `write` queues a record,
 * can be read once that record is in `locations`, and is certain to be durable after `flush`.
 */
export class Journal {
  /** The total number of command batches up to the end of the journal, counted since the cluster began. */
  position: number;
  private readonly folder: string;
  /** The written records, in the order of their positions. */
  private locations: RecordLocation[] = [];
  /** For each segment in `locations`, the offset at which its last record ends. */
  private readonly sizes = new Map<number, number>();
  private unwritten: string[] = [];
  private unwrittenSize = 0;
  /**
   * The segment being appended to. It is null after `open` and `rotate`, until the next record creates one.
   */
  private segment: { readonly first: number; readonly file: FileHandle; size: number } | null = null;
  /** The queue of file operations, which run one at a time. After a failure, it stays rejected. */
  private work: Promise<void> = Promise.resolve();

  private constructor(folder: string, position: number) {
    this.folder = folder;
    this.position = position;
  }

  /**
   * Opens a journal, passes the batches between the positions `from` and `to` to `apply`, and deletes the
   * segments outside that range.
   *
   * @throws {DamagedStateFile} if some batches are missing
   */
  static async open(
    folder: string,
    from: number,
    to: number,
    apply: (batch: unknown, position: number) => void,
  ): Promise<Journal> {
    const journal = new Journal(folder, from);
    const all = (await readdir(folder)).flatMap((name) => /^commands-(\d+)$/.exec(name)?.slice(1) ?? []);
    const firsts = all.map(Number).sort((a, b) => a - b);
    while (journal.position < to) {
      const next = firsts.find((first) => first > journal.position) ?? to;
      if (!firsts.includes(journal.position)) throw missingFile(journal.pathOf(journal.position));
      await journal.replay(Math.min(next, to), apply);
    }
    for (const first of firsts) if (first < from || first >= to) await rm(journal.pathOf(first));
    await syncFolder(folder);
    return journal;
  }

  /** Appends a batch of commands, serialized as JSON. It is written in the background. */
  add(text: string): void {
    this.position += 1;
    this.unwritten.push(text);
    this.unwrittenSize += text.length;
    if (this.unwrittenSize >= RECORD_SIZE) this.write();
  }

  /** The position of the oldest batch that can still be read. */
  get first(): number {
    return this.locations[0]?.first ?? this.position;
  }

  /** Returns the number of bytes written for the batches after a position. */
  bytesSince(position: number): number {
    return this.locations.reduce((sum, { first, bytes }) => (first >= position ? sum + bytes : sum), 0);
  }

  /** Resolves when all queued writes are done. Up to one record of added batches may still be buffered. */
  async written(): Promise<void> {
    await this.work;
  }

  /** Makes all batches durable. */
  async flush(): Promise<void> {
    this.write();
    this.enqueue(async () => {
      await this.segment?.file.datasync();
    });
    await this.work;
  }

  /** Ends the current segment, so that the next batch begins a new file. */
  rotate(): void {
    this.write();
    this.enqueue(async () => {
      await this.segment?.file.datasync();
      await this.closeSegment();
    });
  }

  /**
   * Reads consecutive records, starting with the one that holds the batch after `position`. Returns null if
   * that batch is not written yet, or has been deleted.
   *
   * @throws {DamagedStateFile} if a record is damaged
   */
  async read(position: number): Promise<Batches | null> {
    const location = this.locations.find(({ end }) => end > position);
    if (location === undefined || location.first > position) return null;
    const { first, segment, offset } = location;
    const last = this.locations.findLast(
      (each) => each.segment === segment && each.offset < offset + PART_BYTES,
    );
    const { end, isCut, offset: lastOffset, bytes } = last ?? location;
    const texts: string[] = [];
    for await (const record of storedRecords(this.pathOf(segment), offset, lastOffset + bytes))
      texts.push(textOf(record));
    const text = `[${texts.map((each) => each.slice(1, -1)).join()}]`;
    return { first, end, text: isCut ? JSON.stringify(batchesIn(text).slice(0, end - first)) : text };
  }

  /**
   * Checks that the segments from a position on still have the size with which they were written.
   *
   * @throws {DamagedStateFile} if one has been deleted or replaced
   */
  checkFiles(position: number): void {
    for (const [first, bytes] of this.sizes) if (first >= position) checkHolds(this.pathOf(first), bytes);
  }

  /** Deletes the segments that end at or before a position. */
  async dropBefore(position: number): Promise<void> {
    const kept = this.locations.find(({ end }) => end > position)?.segment ?? this.segment?.first ?? Infinity;
    const dropped = [...this.sizes.keys()].filter((first) => first < kept);
    for (const first of dropped) this.sizes.delete(first);
    this.locations = this.locations.filter(({ segment }) => segment >= kept);
    for (const first of dropped) await rm(this.pathOf(first), { force: true });
  }

  /** Closes the journal. Batches that have not been flushed may be lost. */
  async close(): Promise<void> {
    await this.work.catch(() => undefined);
    await this.closeSegment();
  }

  /** Applies the batches of the segment that begins at the current position, up to position `end`. */
  private async replay(end: number, apply: (batch: unknown, position: number) => void): Promise<void> {
    const segment = this.position;
    let offset = 0;
    for await (const record of storedRecords(this.pathOf(segment))) {
      const first = this.position;
      const batches = batchesIn(textOf(record));
      for (const [at, batch] of batches.slice(0, end - first).entries()) apply(batch, first + at);
      this.position = Math.min(end, first + batches.length);
      const isCut = first + batches.length > end;
      this.locate({ first, end: this.position, segment, offset, bytes: record.length, isCut });
      if (this.position === end) return;
      offset += record.length;
    }
  }

  private locate(location: RecordLocation): void {
    this.locations.push(location);
    this.sizes.set(location.segment, location.offset + location.bytes);
  }

  private write(): void {
    const { unwritten, position: end } = this;
    if (unwritten.length === 0) return;
    this.unwritten = [];
    this.unwrittenSize = 0;
    const first = end - unwritten.length;
    const record = recordOf(`[${unwritten.join()}]`);
    this.enqueue(async () => {
      if (this.segment === null) {
        this.segment = { first, file: await open(this.pathOf(first), 'ax', PRIVATE_FILE), size: 0 };
        await syncFolder(this.folder);
      }
      const { segment } = this;
      await segment.file.appendFile(record);
      const bytes = record.length;
      this.locate({ first, end, segment: segment.first, offset: segment.size, bytes, isCut: false });
      segment.size += bytes;
    });
  }

  private enqueue(task: () => Promise<void>): void {
    this.work = this.work.then(task);
    // The next flush reports the failure.
    this.work.catch(() => undefined);
  }

  private async closeSegment(): Promise<void> {
    const { segment } = this;
    this.segment = null;
    await segment?.file.close();
  }

  private pathOf(first: number): string {
    return join(this.folder, segmentName(first));
  }
}

/** Parses the text of a journal record into its batches. */
export function batchesIn(text: string): readonly unknown[] {
  return JSON.parse(text) as unknown[];
}
