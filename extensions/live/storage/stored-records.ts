import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { HEAD, MARK, endOfRecord } from './records.ts';
import { damagedFile } from './state-file-error.ts';

/**
 * Yields the records of a file of any size, from the byte `from` up to the byte `to`, each after verifying its checksum.
 * Snapshots, journals and backups are read only through this function. Without `to`, the caller must stop at its last
 * record, because the end of the file then means that records are missing.
 *
 * @throws {DamagedStateFile} at the first record that is changed, incomplete or unreadable
 */
export async function* storedRecords(path: string, from = 0, to = Infinity): AsyncGenerator<Buffer, void> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    for (let start = from; start < to;) {
      const record = await recordAt(file, start, size).catch((error: NodeJS.ErrnoException) => {
        throw error.code === 'EIO' ? damagedFile(path, start, error) : error;
      });
      if (record === null) throw damagedFile(path, start);
      yield record;
      start += record.length;
    }
  } finally {
    await file.close();
  }
}

async function recordAt(file: FileHandle, start: number, size: number): Promise<Buffer | null> {
  const head = Buffer.alloc(HEAD);
  await file.read(head, 0, HEAD, start);
  const length = HEAD + head.readUInt32LE(MARK.length);
  if (start + length > size || !MARK.equals(head.subarray(0, MARK.length))) return null;
  const record = Buffer.allocUnsafe(length);
  const { bytesRead } = await file.read(record, 0, length, start);
  return endOfRecord(record.subarray(0, bytesRead), 0) === null ? null : record;
}

/**
 * Reads arbitrary byte ranges of an immutable file of records, and verifies each record that a range touches. Ranges
 * that follow each other read each record once.
 */
export class VerifiedRanges {
  private readonly path: string;
  private readonly size: number;
  /** Offsets at which records are known to begin, in ascending order. */
  private readonly starts = [0];
  /** The record in which the last range has ended. It can be much larger than a range. */
  private last: { readonly start: number; readonly record: Buffer } | null = null;

  /** `size` is the size with which the file was written, in bytes. */
  constructor(path: string, size: number) {
    this.path = path;
    this.size = size;
  }

  /**
   * Returns `length` bytes from `offset` on, or fewer at the end of the file.
   *
   * @throws {DamagedStateFile} if one of the records that it has read is damaged
   */
  async read(offset: number, length: number): Promise<Buffer> {
    const end = Math.min(offset + length, this.size);
    const pieces: Buffer[] = [];
    let start = this.starts.findLast((each) => each <= offset) ?? 0;
    const take = (record: Buffer): void => {
      if (start + record.length > offset)
        pieces.push(record.subarray(Math.max(0, offset - start), end - start));
      if (start > (this.starts.at(-1) ?? 0)) this.starts.push(start);
      this.last = start + record.length > end ? { start, record } : null;
      start += record.length;
    };
    if (offset >= end) return Buffer.alloc(0);
    if (this.last?.start === start) take(this.last.record);
    for await (const record of storedRecords(this.path, start, end)) take(record);
    return Buffer.concat(pieces);
  }
}
