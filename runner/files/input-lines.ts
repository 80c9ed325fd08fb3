import type { TraceText } from '../../sim/index.ts';

const LINE_BREAK = 0x0a;
const CARRIAGE_RETURN = 0x0d;

/**
 * The lines of a text in UTF-8, without the carriage returns of some editors. Each is decoded when it is asked for: a file may
 * be longer than one text can be.
 *
 * @param decoded what becomes of the bytes of a line; what is not UTF-8 is replaced if nothing else is said
 */
export function linesOf(
  bytes: Buffer,
  decoded: (line: Buffer, index: number) => string = (line) => line.toString('utf8'),
): TraceText {
  const starts = [0];
  for (let at = bytes.indexOf(LINE_BREAK); at >= 0; at = bytes.indexOf(LINE_BREAK, at + 1))
    starts.push(at + 1);
  return {
    lineCount: starts.length,
    line(index) {
      const end = (starts[index + 1] ?? bytes.length + 1) - 1;
      return decoded(
        bytes.subarray(starts[index], bytes[end - 1] === CARRIAGE_RETURN ? end - 1 : end),
        index,
      );
    },
  };
}
