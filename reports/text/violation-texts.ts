import type { Violation } from '../../sim/index.ts';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import { withRunTimes } from '../../sim/format/text/run-times.ts';

/** What a property says of its violation. */
type Texts = Pick<Violation, 'message' | 'expected' | 'seen'>;

const MICROS = /(?<![\d.,])(\d+) µs/g;

/**
 * What a property says of its violation, with durations as everywhere: `3 min 5 s` instead of `185000000 µs`. Where two
 * of them would read alike, they stay exact: their difference may be what is wrong.
 */
export function violationTexts({ message, expected, seen }: Texts): Texts {
  const exact = new Set([message, expected, seen].flatMap((text) => text.match(MICROS) ?? []));
  const worded = new Set([...exact].map(inWords));
  if (worded.size < exact.size) return { message, expected, seen };
  return { message: inWords(message), expected: inWords(expected), seen: inWords(seen) };
}

function inWords(text: string): string {
  return withRunTimes(text).replace(MICROS, (_, micros: string) => durationOfMicros(Number(micros)));
}
