import { crc32 } from 'node:zlib';

/**
 * The marker at the start of each record. Its first byte never occurs in UTF-8, so a record can be found
 * again after a damaged one.
 */
export const MARK = Buffer.from([0xff, 0x4c, 0x53, 0x0a]);

/**
 * The size of a record's header in bytes: the marker, the text's length, and a checksum of length and text.
 */
export const HEAD = 12;

/**
 * Encodes a text as a record with a checksum, which {@link readRecords} returns only if all its bytes are
 * intact.
 */
export function recordOf(text: string): Buffer {
  const length = Buffer.byteLength(text);
  const record = Buffer.allocUnsafe(HEAD + length);
  MARK.copy(record);
  record.writeUInt32LE(length, 4);
  record.write(text, HEAD);
  record.writeUInt32LE(checksumOf(record, 0, length), 8);
  return record;
}

/** The complete records that were read from a file. */
export interface FoundRecords {
  readonly texts: readonly string[];
  /** The byte offset at which each record ends. */
  readonly ends: readonly number[];
}

/** Reads a file's records, up to the first incomplete one. */
export function readRecords(file: Buffer): FoundRecords {
  const texts: string[] = [];
  const ends: number[] = [];
  let start = 0;
  for (let end = endOfRecord(file, start); end !== null; end = endOfRecord(file, start)) {
    texts.push(file.toString('utf8', start + HEAD, end));
    ends.push(end);
    start = end;
  }
  return { texts, ends };
}

/** Returns the text of a record, without its header. */
export function textOf(record: Buffer): string {
  return record.toString('utf8', HEAD);
}

/**
 * Returns the end offset of the record that begins at `start`, or null if no complete record begins there.
 */
export function endOfRecord(file: Buffer, start: number): number | null {
  if (file.length < start + HEAD || !MARK.equals(file.subarray(start, start + MARK.length))) return null;
  const length = file.readUInt32LE(start + 4);
  const end = start + HEAD + length;
  if (end > file.length || file.readUInt32LE(start + 8) !== checksumOf(file, start, length)) return null;
  return end;
}

function checksumOf(file: Buffer, start: number, length: number): number {
  const ofLength = crc32(file.subarray(start + 4, start + 8));
  return crc32(file.subarray(start + HEAD, start + HEAD + length), ofLength);
}
