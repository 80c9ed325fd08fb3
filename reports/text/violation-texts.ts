import { formatDuration } from '../../sim/index.ts';
import type { Micros, Violation } from '../../sim/index.ts';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import { withRunTimes } from '../../sim/format/text/run-times.ts';

/** The texts with which a property describes its violation. */
type Texts = Pick<Violation, 'message' | 'expected' | 'seen'>;

const MICROS = /(?<![\d.,])(\d+) µs/g;

/**
 * Returns a violation's texts with readable durations: `3 min 5 s` instead of `185000000 µs`. Durations that
 * would look equal keep all their digits, such as `10 s` and `10.002 s`, because their difference may be the
 * bug.
 */
export function violationTexts({ message, expected, seen }: Texts): Texts {
  const all = [message, expected, seen].flatMap((text) =>
    Array.from(text.matchAll(MICROS), ([, digits]) => Number(digits)),
  );
  const format = (micros: Micros): string => {
    const rounded = durationOfMicros(micros);
    const isAmbiguous = all.some((other) => other !== micros && durationOfMicros(other) === rounded);
    return isAmbiguous ? exactDuration(micros) : rounded;
  };
  const withDurations = (text: string): string =>
    withRunTimes(text).replace(MICROS, (_, digits: string) => format(Number(digits)));
  return { message: withDurations(message), expected: withDurations(expected), seen: withDurations(seen) };
}

/** A duration without rounding: `1 min 30.000001 s`. */
function exactDuration(micros: Micros): string {
  return Array.from(
    formatDuration(micros).matchAll(/([\d.]+)([a-z]+)/g),
    ([, amount, unit]) => `${amount} ${unit === 'm' ? 'min' : unit}`,
  ).join(' ');
}
