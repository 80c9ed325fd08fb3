import { isUtf8 } from 'node:buffer';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { ProgramError } from '../programs/program-error.ts';

const LINE_FEED = 0x0a;

/**
 * Returns a text file as UTF-8 without a byte order mark. The file is UTF-8, or UTF-16 with a mark. The result is no
 * string, because a trace can be longer than one.
 *
 * @throws {ProgramError} if it has another encoding, or is no text
 */
export function utf8Of(bytes: Buffer, file: string): Buffer {
  const refuse = (cause: string): never => {
    throw new ProgramError(`${cause}. Save the file as UTF-8`, { file });
  };
  const marked = getBOMEncoding(bytes);
  let text = marked === 'utf-8' ? bytes.subarray(3) : bytes;
  if (marked !== null && marked !== 'utf-8') {
    try {
      text = Buffer.from(new TextDecoder(marked, { fatal: true }).decode(bytes));
    } catch (error) {
      refuse(`its UTF-16 cannot be decoded (${(error as Error).message})`);
    }
  }
  if (text.includes(0)) {
    const line = firstLineWhere(text, (each) => each.includes(0));
    refuse(`line ${line} has a NUL byte, so this is binary, UTF-32, or UTF-16 without a byte order mark`);
  }
  return isUtf8(text) ? text : refuse(`line ${firstLineWhere(text, (each) => !isUtf8(each))} is not UTF-8`);
}

/** Like {@link utf8Of}, but returns a string whose lines end in `\n`. */
export function decodeText(bytes: Buffer, file: string): string {
  return utf8Of(bytes, file).toString().replace(/\r\n?/g, '\n');
}

/** Returns the number of the first line that is wrong. There must be one. */
function firstLineWhere(text: Buffer, isWrong: (line: Buffer) => boolean): number {
  for (let line = 1, start = 0; ; line += 1) {
    const end = text.indexOf(LINE_FEED, start);
    if (end < 0 || isWrong(text.subarray(start, end))) return line;
    start = end + 1;
  }
}
