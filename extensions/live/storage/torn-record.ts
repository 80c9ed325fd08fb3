import { HEAD, MARK } from './records.ts';

/** The smallest number of bytes that a device writes together. Blocks and pages are multiples of it. */
const SECTOR = 512;

/** The offset in a record at which its length ends, and its checksum begins. */
const LENGTH_END = MARK.length + 4;

/**
 * Returns whether an interrupted append can explain a file's bytes from `start`, at which no complete record begins.
 *
 * Such an append leaves the beginning of one record, in which unwritten sectors read as zeros. It was never synced, so
 * nothing in it was acknowledged. Anything else is damage to records that may have been.
 */
export function isTornRecord(file: Buffer, start: number): boolean {
  let hasUnwrittenSector = false;
  let hasLength = start + LENGTH_END <= file.length;
  let writtenEnd = start;
  for (let from = start; from < file.length; from += SECTOR - (from % SECTOR)) {
    const part = file.subarray(from, from + SECTOR - (from % SECTOR));
    const offset = from - start;
    if (part.every((byte) => byte === 0)) {
      hasUnwrittenSector = true;
      if (offset < LENGTH_END && offset + part.length > MARK.length) hasLength = false;
    } else if (part.every((byte, at) => fitsRecord(byte, offset + at))) writtenEnd = from + part.length;
    else return false;
  }
  if (!hasLength) return true;
  const end = start + HEAD + file.readUInt32LE(start + MARK.length);
  // A record is synced before the next one is appended, so only the last can be torn.
  if (end < file.length) return false;
  // A damaged length can make a complete record look short. No proper prefix of an object or array is JSON.
  if (writtenEnd !== end && isJson(file.toString('utf8', start + HEAD, writtenEnd))) return false;
  return end > file.length || hasUnwrittenSector;
}

/** Returns whether a byte can occur at an offset of a record whose text is a JSON object or array. */
function fitsRecord(byte: number, offset: number): boolean {
  if (offset < MARK.length) return byte === MARK[offset];
  if (offset < HEAD) return true;
  if (offset === HEAD) return '{['.includes(String.fromCharCode(byte));
  // JSON escapes control characters, and UTF-8 has no higher byte. So this also rejects a further record's marker.
  return byte >= 0x20 && byte <= 0xf4;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
