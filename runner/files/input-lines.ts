import type { TraceText } from '../../sim/index.ts';

const LINE_BREAK = 0x0a;
const CARRIAGE_RETURN = 0x0d;

/**
 * Splits UTF-8 bytes into lines, without trailing carriage returns. Each line is decoded on demand, because a
 * file can exceed the maximum length of a string.
 */
export function linesOf(bytes: Buffer): TraceText {
  const starts = [0];
  for (let at = bytes.indexOf(LINE_BREAK); at >= 0; at = bytes.indexOf(LINE_BREAK, at + 1))
    starts.push(at + 1);
  return {
    lineCount: starts.length,
    line(index) {
      const end = (starts[index + 1] ?? bytes.length + 1) - 1;
      return bytes.toString('utf8', starts[index], bytes[end - 1] === CARRIAGE_RETURN ? end - 1 : end);
    },
  };
}
