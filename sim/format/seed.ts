import { isShrunk } from '../index.ts';
import { writtenText } from './yaml/place.ts';
import { UNREADABLE } from './yaml/shape.ts';
import type { Shape } from './yaml/shape.ts';

/** What decides a run: an integer from 0 to 2^53−1, or any other text that is not empty. */
export type Seed = number | string;

/** The greatest seed that is a number. */
export const MAX_SEED = Number.MAX_SAFE_INTEGER;

/** Reads a seed as given: canonical decimal within the range is a number, anything else is text (`042`, `-5`). */
export function parseSeed(text: string): Seed {
  const value = /^(0|[1-9]\d{0,15})$/.test(text) ? Number(text) : Infinity;
  return value <= MAX_SEED ? value : text;
}

/** `seed:` of a scenario's file, read as `--seed` is. */
export const seedShape: Shape<Seed> = {
  expected: `an integer from 0 to ${MAX_SEED}, or any string`,
  read(node, place) {
    const written = writtenText(node)?.trim() ?? '';
    if (written !== '') return parseSeed(written);
    place.complain(node, { expected: this.expected });
    return UNREADABLE;
  },
  print: (value) => value,
  schema: () => ({
    anyOf: [
      { type: 'integer', minimum: 0 },
      { type: 'string', pattern: '\\S' },
    ],
  }),
};

/** The last of the short seeds that the first release tried while it made a run smaller. */
const LAST_SHORT_SEED = 60;

/**
 * The seeds that a scenario asks for itself. What shrinking has left fails with its own seed and few others. Files of the first
 * release do not hold it: then it is the one of the run that was made smaller, which the summary names, or a short one.
 */
export function seedsOfScenario(scenario: {
  readonly name: string;
  readonly summary: string;
  readonly seed?: Seed;
}): readonly Seed[] {
  const { name, summary, seed } = scenario;
  if (seed !== undefined) return [seed];
  if (!isShrunk(name)) return [];
  const [, original] = / as in .*?, seed (.+?): /.exec(summary) ?? [];
  const short = Array.from({ length: LAST_SHORT_SEED }, (_, index) => index + 1);
  return [...new Set([...(original === undefined ? [] : [parseSeed(original)]), ...short])];
}
