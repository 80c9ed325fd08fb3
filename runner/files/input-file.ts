import { closeSync, openSync, readSync } from 'node:fs';
import { reasonOf } from '../host/command-error.ts';
import { utf8Of } from './input-encoding.ts';
import { receivedFrom } from './input-pipe.ts';

const [LINE_FEED, CARRIAGE_RETURN] = [0x0a, 0x0d];

/** Bytes read at a time. */
const PIECE_BYTES = 1 << 20;

/** Longer than any scenario or configuration, which are refused by their characters: see there. */
export const MAX_YAML_BYTES = 1 << 24;

/** What Node can hold in one buffer, nearly. The trace of a storm of messages comes to about half of it. */
export const MAX_LINES_BYTES = 2_000_000_000;

/** A file that could not be read; the message says why, for the person who named it. */
export class UnreadableFile extends Error {}

/** What Node says of a file that cannot be read, in our words. */
function whyUnreadable(path: string, error: unknown): UnreadableFile {
  const missing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
  return new UnreadableFile(missing ? `there is no such file (looked for ${path})` : reasonOf(error), {
    cause: error,
  });
}

/**
 * Reads the text of a file, or of a pipe, to its end, as UTF-8: see {@link utf8Of}. But no more than `most` bytes, so that a
 * path which never ends (`/dev/zero`) is an error and does not fill the memory.
 *
 * @throws {UnreadableFile}
 */
export function readInputFile(path: string, most: number): Buffer {
  const received = receivedFrom(path);
  const bytes = received ?? readToEnd(path, most);
  if (bytes.length > most) throw new UnreadableFile(`it is longer than ${most} bytes`);
  return lineFeedsIn(utf8Of(bytes));
}

/** The text with line feeds where it has nothing but carriage returns, as some spreadsheets still save it. */
function lineFeedsIn(text: Buffer): Buffer {
  if (text.includes('\n') || !text.includes('\r')) return text;
  return Buffer.from(text.map((byte) => (byte === CARRIAGE_RETURN ? LINE_FEED : byte)));
}

function readToEnd(path: string, most: number): Buffer {
  const pieces: Buffer[] = [];
  let length = 0;
  try {
    const descriptor = openSync(path, 'r');
    try {
      while (length <= most) {
        const piece = Buffer.allocUnsafe(PIECE_BYTES);
        const read = readSync(descriptor, piece);
        if (read === 0) break;
        pieces.push(read === PIECE_BYTES ? piece : piece.subarray(0, read));
        length += read;
      }
    } finally {
      closeSync(descriptor);
    }
  } catch (error) {
    throw whyUnreadable(path, error);
  }
  return Buffer.concat(pieces, length);
}
