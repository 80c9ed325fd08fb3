import { HOUR, MILLISECOND, MINUTE, SECOND, formatDuration } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { quoted } from './diagnostics.ts';
import type { Diagnostics } from './diagnostics.ts';
import { whyUnreadable } from './sections.ts';
import type { Word } from './words.ts';

/** A setting's keyword, and the word after it if there is one. */
export interface Argument {
  /** The setting's name in messages, such as `timeout check`. */
  readonly name: string;
  readonly keyword: Word;
  readonly value: Word | undefined;
}

const UNITS: Readonly<Record<string, Micros>> = {
  us: 1,
  ms: MILLISECOND,
  s: SECOND,
  m: MINUTE,
  h: HOUR,
  d: 24 * HOUR,
};

/** Reports a value that cannot be read, with its cause. */
export function reject(
  { name, keyword, value }: Argument,
  expected: string,
  diagnostics: Diagnostics,
): undefined {
  const found = value === undefined || value.text === '' ? 'no value' : quoted(value.text);
  const unset = value?.unset === undefined ? '' : `; the environment variable ${value.unset} is not set`;
  const cause = value === undefined ? null : whyUnreadable(value);
  diagnostics.error(value ?? keyword, cause ?? `${name}: found ${found}, expected ${expected}${unset}`);
  return undefined;
}

/** Reads a time as HAProxy does: in milliseconds unless it has a unit, and rounded up to them. */
export function timeIn(
  argument: Argument,
  [min, max]: readonly [Micros, Micros],
  diagnostics: Diagnostics,
): Micros | undefined {
  const { name, value } = argument;
  const [, digits, unit = 'ms', rest] = /^(\d+)(?:(us|ms|s|m|h|d)(.*))?$/s.exec(value?.text ?? '') ?? [];
  if (value === undefined || digits === undefined)
    return reject(
      argument,
      'a whole number of milliseconds, or one with the unit us, ms, s, m, h or d',
      diagnostics,
    );
  const time = Math.ceil((Number(digits) * (UNITS[unit] ?? 0)) / MILLISECOND) * MILLISECOND;
  if (time < min) return reject(argument, `at least ${formatDuration(min)}`, diagnostics);
  if (time > max)
    return reject(argument, `at most ${formatDuration(max)}, the limit of the simulation`, diagnostics);
  if (rest !== undefined && rest !== '')
    diagnostics.warn(
      value,
      `${name}: HAProxy reads ${quoted(value.text)} as ${quoted(digits + unit)}, or refuses it`,
    );
  return time;
}

/** The largest count that the keys of a scenario's `balancer` accept. */
export const MAX_COUNT = 100;

/** Reads a whole number from `min` to {@link MAX_COUNT}. */
export function countIn(argument: Argument, min: number, diagnostics: Diagnostics): number | undefined {
  const text = argument.value?.text ?? '';
  const count = /^[+-]?\d+$/.test(text) ? Number(text) + 0 : NaN;
  if (count > MAX_COUNT)
    return reject(argument, `at most ${MAX_COUNT}, the limit of the simulation`, diagnostics);
  return count >= min ? count : reject(argument, `a whole number from ${min}`, diagnostics);
}
