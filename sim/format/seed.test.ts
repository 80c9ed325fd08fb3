import { expect, it } from 'vitest';
import { parseSeed, seedSchema } from './seed.ts';
import { readWith } from './testing/read-with.ts';

it('reads only a canonical, safe integer as a number', () => {
  for (const seed of [0, 7, 2 ** 53 - 1, String(2 ** 53), '042', '-5', '1e3', '1.0'])
    expect(parseSeed(String(seed))).toBe(seed);
  expect(readWith(seedSchema, '" 12 "')).toBe(12);
  expect(readWith(seedSchema, '" "')).toMatchObject([{ expected: seedSchema.expected }]);
});
