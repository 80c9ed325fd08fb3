import { MILLISECOND, MINUTE, SECOND } from './micros.ts';
import type { Micros } from './micros.ts';

/** Microseconds in an hour. */
export const HOUR: Micros = 60 * MINUTE;

/**
 * Go's duration units, with their lengths in nanoseconds. Go accepts both signs for micro: U+00B5 and U+03BC.
 */
const GO_UNITS: ReadonlyMap<string, bigint> = new Map([
  ['h', 3_600_000_000_000n],
  ['m', 60_000_000_000n],
  ['s', 1_000_000_000n],
  ['ms', 1_000_000n],
  ['us', 1_000n],
  ['\u00b5s', 1_000n],
  ['\u03bcs', 1_000n],
  ['ns', 1n],
]);

/** The units of options and arguments: Go's, and `min`, which reports print. */
const OPTION_UNITS: ReadonlyMap<string, bigint> = new Map([...GO_UNITS, ['min', 60_000_000_000n]]);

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
  const scaled = scaledSumOf(text, GO_UNITS);
  if (scaled === null || scaled % SCALED_MICRO !== 0n) return null;
  const micros = Number(scaled / SCALED_MICRO);
  return micros > LONGEST_DURATION ? null : micros;
}

/** A duration as text, with the units `h`, `m` or `min`, `s`, `ms` and `us`: `'500ms'`, `'90s'`, `'1m'`, `'1m30s'`. */
export type Duration =
  | `${number}${'us' | 'ms' | 's' | 'm' | 'min' | 'h'}`
  | `${number}${'m' | 'min'}${number}s`
  | `${number}h${number}${'m' | 'min'}`;

/**
 * Parses the text of any option or argument that is a duration, and rounds it to microseconds. Beside Go's notation, it
 * accepts `min`, and spaces around units. Returns null for any other value, including a number.
 */
export function readDuration(text: unknown): Micros | null {
  if (typeof text !== 'string') return null;
  // A space inside a number or a unit stays, and makes the text invalid.
  const compact = text
    .split(/\s+/)
    .join(' ')
    .trim()
    .replace(/(?<=[\d.]) (?=\p{L})|(?<=[\p{L}+-]) (?=[\d.])/gu, '');
  const scaled = scaledSumOf(compact, OPTION_UNITS);
  const micros = scaled === null ? NaN : Number((scaled + SCALED_MICRO / 2n) / SCALED_MICRO);
  return Number.isSafeInteger(micros) ? micros : null;
}

/** Reads a text or a whole number of microseconds. Returns null unless it is from `min` to {@link LONGEST_DURATION}. */
export function durationOf(value: unknown, min: Micros = 1): Micros | null {
  const micros = typeof value === 'number' ? value : (readDuration(value) ?? NaN);
  return Number.isSafeInteger(micros) && micros >= min && micros <= LONGEST_DURATION ? micros : null;
}

/**
 * Returns the microseconds of an option that takes only text.
 *
 * @throws {TypeError} that names the option, unless the text is a duration of at least `min`
 */
export function microsOfText(option: string, text: unknown, min: Micros = 0): Micros {
  const micros = readDuration(text);
  if (micros !== null && micros >= min) return micros;
  const limit = min === 0 ? '' : min === 1 ? ' above zero,' : ` of at least ${formatDuration(min)},`;
  const found = typeof text === 'string' ? `'${text}'` : String(text);
  throw new TypeError(`${option} must be a duration${limit} such as '500ms', '90s' or '2m', and is ${found}`);
}

/**
 * Returns the microseconds of an option that takes text, or a number in the given unit.
 *
 * @throws {TypeError} that names the option, if the value is neither
 */
export function microsOf(option: string, value: unknown, unit: Micros = 1): Micros {
  return typeof value === 'number' ? value * unit : microsOfText(option, value);
}

/** Sums the components of a duration in Go's notation. Returns null if the text is invalid or negative. */
function scaledSumOf(text: string, units: ReadonlyMap<string, bigint>): bigint | null {
  if (text.length > MAX_TEXT_LENGTH) return null;
  const negative = text.startsWith('-');
  let rest = /^[+-]/.test(text) ? text.slice(1) : text;
  if (rest === '') return null;
  // The sum is in nanoseconds, with more decimal places than the text can have, so it is exact.
  let scaled = 0n;
  while (rest !== '') {
    const match = /^(\d*)(?:\.(\d*))?([^\d.]+)/.exec(rest);
    if (match === null) return null;
    const [piece, whole = '', fraction = '', name = ''] = match;
    const unit = units.get(name);
    if (unit === undefined || (whole === '' && fraction === '')) return null;
    scaled += BigInt(whole + fraction.padEnd(MAX_TEXT_LENGTH, '0')) * unit;
    rest = rest.slice(piece.length);
  }
  return negative && scaled > 0n ? null : scaled;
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
