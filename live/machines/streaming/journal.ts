import { open, readdir, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { readRange, syncFolder } from '../../storage/durable-folder.ts';
import { readRecords, recordOf, recordsIn, textOf } from '../../storage/records.ts';
import { damagedFile, missingFile } from '../../storage/state-file-error.ts';
import { PART_BYTES } from '../machine-host.ts';
import { RECORD_SIZE } from './snapshot-file.ts';

/** The batches of commands that lead from the position `first` to `end`, as an array in JSON. */
export interface Batches {
  readonly first: number;
  readonly end: number;
  readonly text: string;
}

/** Where a record with batches is. */
interface Place {
  readonly first: number;
  readonly end: number;
  /** The position at which its file begins. */
  readonly segment: number;
  readonly offset: number;
  readonly bytes: number;
  /** The record has more batches, which do not count. */
  readonly isCut: boolean;
}

/** The name of the file that begins at a position. */
export function segmentName(first: number): string {
  return `commands-${first}`;
}

/**
 * The batches of commands that a machine has applied, in files. A file counts up to where the next one begins, and only the
 * process that has made it appends to it. So none is ever cut or overwritten, and a hard link keeps it as it is.
 */
export class Journal {
  /** The position after the last batch. */
  position: number;
  private readonly folder: string;
  private places: Place[] = [];
  private unwritten: string[] = [];
  private unwrittenSize = 0;
  private segment: { readonly first: number; readonly file: FileHandle; size: number } | null = null;
  /** What is done with files, one thing after the other. After a failure, it stays rejected. */
  private work: Promise<void> = Promise.resolve();

  private constructor(folder: string, position: number) {
    this.folder = folder;
    this.position = position;
  }

  /**
   * Gives `apply` the batches from the position `from` to `to`, and deletes the files that have none of them.
   *
   * @throws {DamagedStateFile} if some are missing
   */
  static async open(
    folder: string,
    from: number,
    to: number,
    apply: (batch: unknown) => void,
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

  /** Adds a batch, as JSON. It is written in the background. */
  add(text: string): void {
    this.position += 1;
    this.unwritten.push(text);
    this.unwrittenSize += text.length;
    if (this.unwrittenSize >= RECORD_SIZE) this.write();
  }

  /** The bytes that are written of the batches after a position. */
  bytesSince(position: number): number {
    return this.places.reduce((sum, { first, bytes }) => (first >= position ? sum + bytes : sum), 0);
  }

  /** Resolves when the files have caught up with {@link add}, but for one record. */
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

  /** The next batch begins a new file. */
  rotate(): void {
    this.write();
    this.enqueue(async () => {
      await this.segment?.file.datasync();
      await this.closeSegment();
    });
  }

  /** Some records, of which the first has the batch after a position; null if that is not written, or deleted. */
  async read(position: number): Promise<Batches | null> {
    const place = this.places.find(({ end }) => end > position);
    if (place === undefined || place.first > position) return null;
    const { first, segment, offset } = place;
    const last = this.places.findLast(
      (each) => each.segment === segment && each.offset < offset + PART_BYTES,
    );
    const { end, isCut, offset: lastOffset, bytes } = last ?? place;
    const length = lastOffset + bytes - offset;
    const { texts, ends } = readRecords(await readRange(this.pathOf(segment), offset, length));
    if (ends.at(-1) !== length) throw damagedFile(this.pathOf(segment), offset + (ends.at(-1) ?? 0));
    const text = `[${texts.map((each) => each.slice(1, -1)).join()}]`;
    return { first, end, text: isCut ? JSON.stringify(batchesIn(text).slice(0, end - first)) : text };
  }

  /** Deletes the files that end at a position or before. */
  async dropBefore(position: number): Promise<void> {
    const kept = this.places.find(({ end }) => end > position)?.segment ?? this.segment?.first ?? Infinity;
    const dropped = new Set(this.places.map(({ segment }) => segment).filter((first) => first < kept));
    this.places = this.places.filter(({ segment }) => segment >= kept);
    for (const first of dropped) await rm(this.pathOf(first));
  }

  /** What has not been flushed may be lost. */
  async close(): Promise<void> {
    await this.work.catch(() => undefined);
    await this.closeSegment();
  }

  /** Reads the file that begins at the present position, up to `end`. */
  private async replay(end: number, apply: (batch: unknown) => void): Promise<void> {
    const segment = this.position;
    let offset = 0;
    for await (const record of recordsIn(this.pathOf(segment))) {
      const first = this.position;
      const batches = batchesIn(textOf(record));
      for (const batch of batches.slice(0, end - first)) apply(batch);
      this.position = Math.min(end, first + batches.length);
      const isCut = first + batches.length > end;
      this.places.push({ first, end: this.position, segment, offset, bytes: record.length, isCut });
      if (this.position === end) return;
      offset += record.length;
    }
    throw damagedFile(this.pathOf(segment), offset);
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
        this.segment = { first, file: await open(this.pathOf(first), 'wx', 0o600), size: 0 };
        await syncFolder(this.folder);
      }
      const { segment } = this;
      await segment.file.appendFile(record);
      const bytes = record.length;
      this.places.push({ first, end, segment: segment.first, offset: segment.size, bytes, isCut: false });
      segment.size += bytes;
    });
  }

  private enqueue(task: () => Promise<void>): void {
    this.work = this.work.then(task);
    // The next flush reports it.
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

/** The batches in the text of a record. */
export function batchesIn(text: string): readonly unknown[] {
  return JSON.parse(text) as unknown[];
}
