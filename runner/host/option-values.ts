import type { Micros } from '../../sim/index.ts';
import { CommandError } from './command-error.ts';
import { readDuration } from '../../sim/primitives/clock/duration.ts';

/**
 * Matches leading and trailing white space and invisible characters, such as the carriage return in a list
 * that was saved on Windows.
 */
const SURROUNDING_INVISIBLE = /^[\s\p{Cc}\p{Cf}]+|[\s\p{Cc}\p{Cf}]+$/gu;

/** Removes leading and trailing white space and invisible characters. */
export function trimInvisible(text: string): string {
  return text.replace(SURROUNDING_INVISIBLE, '');
}

/** Parses a duration option, such as `90s`, into microseconds. */
export function durationValue(option: string, text: string): Micros {
  const micros = readDuration(trimInvisible(text));
  if (micros === null) {
    throw new CommandError(
      'usage',
      `${option} takes a duration with its unit, such as 500ms, 90s, 10m or 2h, not '${text}'`,
    );
  }
  if (micros <= 0) throw new CommandError('usage', `${option} must be longer than zero, not '${text}'`);
  if (micros > MAX_DURATION_MICROS)
    throw new CommandError('usage', `${option} can be at most 1000h, not '${text}'`);
  return micros;
}

/** The maximum duration, 1,000 hours. It is far below 2^53 microseconds, where integers lose precision. */
const MAX_DURATION_MICROS = 1000 * 3_600_000_000;
