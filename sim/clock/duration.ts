import { missing } from '../errors/missing.ts';
import { MILLISECOND, MINUTE, SECOND } from './micros.ts';
import type { Micros } from './micros.ts';

/** Microseconds in an hour. */
export const HOUR: Micros = 60 * MINUTE;

/**
 * Go's duration units, with their lengths in nanoseconds. Go accepts both signs for micro: U+00B5 and U+03BC.
 */
const UNITS: Readonly<Record<string, bigint>> = {
  h: 3_600_000_000_000n,
  m: 60_000_000_000n,
  s: 1_000_000_000n,
  ms: 1_000_000n,
  us: 1_000n,
  '\u00b5s': 1_000n,
  '\u03bcs': 1_000n,
  ns: 1n,
};

/**
 * The longest duration that can be parsed: one year. It exceeds any run, and is far below the largest safe
 * integer.
 */
export const LONGEST_DURATION: Micros = 8760 * HOUR;

/** The maximum length of a duration's text, which bounds the size of the numbers in the parser. */
const MAX_TEXT_LENGTH = 200;

/** One microsecond in the fixed-point unit in which the parser sums the components of a duration. */
const SCALED_MICRO = BigInt('1000'.padEnd(4 + MAX_TEXT_LENGTH, '0'));

/**
 * The syntax that {@link parseDuration} accepts, as a regular expression for editors. The expression is
 * unambiguous, which avoids exponential backtracking on invalid text.
 */
export const DURATION_PATTERN = '\\+?((\\d+(\\.\\d*)?|\\.\\d+)(h|ms|m|s|us|µs|μs|ns))+';

/**
 * Parses a duration in Go's notation (`1m30s`, `200ms`, `1.5s`, `.5s`, `500us`) into microseconds, with exact
 * arithmetic. Returns null for text that Go's `time.ParseDuration` rejects, for a bare `0` without a unit,
 * and for a duration that is negative, finer than a microsecond or longer than {@link LONGEST_DURATION}.
 */
export function parseDuration(text: string): Micros | null {
  if (text.length > MAX_TEXT_LENGTH) return null;
  const negative = text.startsWith('-');
  let rest = /^[+-]/.test(text) ? text.slice(1) : text;
  if (rest === '') return null;
  // The sum is in nanoseconds, with more decimal places than the text can have, so it is exact.
  let scaled = 0n;
  while (rest !== '') {
    const match = /^(\d*)(?:\.(\d*))?(h|ms|m|s|us|\u00b5s|\u03bcs|ns)/.exec(rest);
    if (match === null) return null;
    const [piece, whole = '', fraction = '', name = ''] = match;
    if (whole === '' && fraction === '') return null;
    scaled += BigInt(whole + fraction.padEnd(MAX_TEXT_LENGTH, '0')) * (UNITS[name] ?? missing('unit'));
    rest = rest.slice(piece.length);
  }
  if (scaled % SCALED_MICRO !== 0n) return null;
  const micros = scaled / SCALED_MICRO;
  if (micros > BigInt(LONGEST_DURATION) || (negative && micros > 0n)) return null;
  return Number(micros);
}

/** Formats microseconds in Go's notation: `1m30s`, `1.5s`, `200ms`, `1.25ms`, `500us`, `0s`. */
export function formatDuration(micros: Micros): string {
  if (micros < SECOND) {
    if (micros === 0) return '0s';
    return micros < MILLISECOND ? `${micros}us` : `${decimal(micros, 3)}ms`;
  }
  const hours = Math.floor(micros / HOUR);
  const minutes = Math.floor((micros % HOUR) / MINUTE);
  const seconds = micros % MINUTE;
  const h = hours > 0 ? `${hours}h` : '';
  const m = minutes > 0 ? `${minutes}m` : '';
  return `${h}${m}${seconds > 0 ? `${decimal(seconds, 6)}s` : ''}`;
}

/** Formats a time of a run as minutes and seconds, to the microsecond: `0:20.000000`, `12:03.050001`. */
export function moment(micros: Micros): string {
  const minutes = Math.floor(micros / 60_000_000);
  const seconds = Math.floor((micros % 60_000_000) / 1_000_000);
  const rest = micros % 1_000_000;
  return `${minutes}:${String(seconds).padStart(2, '0')}.${String(rest).padStart(6, '0')}`;
}

/** Formats `value / 10 ** digits` exactly, without trailing zeros. */
function decimal(value: number, digits: number): string {
  const scale = Number(`1e${digits}`);
  const whole = Math.floor(value / scale);
  const fraction = String(value % scale)
    .padStart(digits, '0')
    .replace(/0+$/, '');
  return fraction === '' ? String(whole) : `${whole}.${fraction}`;
}
