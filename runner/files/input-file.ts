import { closeSync, openSync, readSync } from 'node:fs';
import { reasonOf } from '../host/command-error.ts';
import { ProgramError } from '../../platform/programs/program-error.ts';
import { utf8Of } from '../../platform/source/decode-text.ts';
import { receivedFrom } from './input-pipe.ts';

const [LINE_FEED, CARRIAGE_RETURN] = [0x0a, 0x0d];

/** Bytes read at a time. */
const PIECE_BYTES = 1 << 20;

/**
 * The maximum size of a YAML file. It exceeds the character limits that the readers of scenarios and
 * configurations apply.
 */
export const MAX_YAML_BYTES = 1 << 24;

/**
 * The maximum size of a line-based file, just below Node's limit for a buffer. The trace of a message storm
 * reaches about half of it.
 */
export const MAX_LINES_BYTES = 2_000_000_000;

/** The error for a file that could not be read. Its message is written for the user who named the file. */
export class UnreadableFile extends Error {}

/** Converts Node's error for an unreadable file into an {@link UnreadableFile}. */
function whyUnreadable(path: string, error: unknown): UnreadableFile {
  const missing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
  return new UnreadableFile(missing ? `there is no such file (looked for ${path})` : reasonOf(error), {
    cause: error,
  });
}

/**
 * Reads a whole file or pipe as UTF-8 (see {@link utf8Of}). It reads at most `maxBytes`, so that an endless
 * path such as `/dev/zero` is an error and does not fill the memory.
 *
 * @throws {UnreadableFile}
 */
export function readInputFile(path: string, maxBytes: number): Buffer {
  return textIn(readInputBytes(path, maxBytes), path);
}

/**
 * Converts the stored bytes of a file as {@link readInputFile} does.
 *
 * @throws {UnreadableFile}
 */
export function textIn(bytes: Buffer, path: string): Buffer {
  try {
    return lineFeedsIn(utf8Of(bytes, path));
  } catch (error) {
    throw error instanceof ProgramError ? new UnreadableFile(error.message, { cause: error }) : error;
  }
}

/** Like {@link readInputFile}, but returns the bytes as they are stored. */
export function readInputBytes(path: string, maxBytes: number): Buffer {
  const received = receivedFrom(path);
  const bytes = received ?? readToEnd(path, maxBytes);
  if (bytes.length > maxBytes) throw new UnreadableFile(`it is longer than ${maxBytes} bytes`);
  return bytes;
}

/**
 * Converts carriage returns to line feeds in a text that has no line feeds, as some spreadsheets still save
 * it.
 */
function lineFeedsIn(text: Buffer): Buffer {
  if (text.includes('\n') || !text.includes('\r')) return text;
  return Buffer.from(text.map((byte) => (byte === CARRIAGE_RETURN ? LINE_FEED : byte)));
}

function readToEnd(path: string, maxBytes: number): Buffer {
  const pieces: Buffer[] = [];
  let length = 0;
  try {
    const descriptor = openSync(path, 'r');
    try {
      while (length <= maxBytes) {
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
