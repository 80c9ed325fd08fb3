import { writtenText } from './yaml/yaml-location.ts';
import { UNREADABLE } from './yaml/schema.ts';
import type { Schema } from './yaml/schema.ts';

/** The seed that determines a run: an integer from 0 to 2^53−1, or any other non-empty string. */
export type Seed = number | string;

/** The largest numeric seed. */
export const MAX_SEED = Number.MAX_SAFE_INTEGER;

/**
 * Parses a seed. A canonical decimal integer within the range becomes a number; anything else, such as `042`
 * or `-5`, stays a string.
 */
export function parseSeed(text: string): Seed {
  const value = /^(0|[1-9]\d{0,15})$/.test(text) ? Number(text) : Infinity;
  return value <= MAX_SEED ? value : text;
}

/** The schema of a scenario file's `seed`, which is parsed like `--seed`. */
export const seedSchema: Schema<Seed> = {
  expected: `an integer from 0 to ${MAX_SEED}, or any string`,
  read(node, location) {
    const written = writtenText(node)?.trim() ?? '';
    if (written !== '') return parseSeed(written);
    location.report(node, { expected: this.expected });
    return UNREADABLE;
  },
  print: (value) => value,
  jsonSchema: () => ({
    anyOf: [
      { type: 'integer', minimum: 0 },
      { type: 'string', pattern: '\\S' },
    ],
  }),
};
