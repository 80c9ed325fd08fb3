import { expect, it } from 'vitest';
import { parseSeed, seedSchema, seedsOfScenario } from './seed.ts';
import { readWith } from './testing/read-with.ts';

it('reads only a canonical, safe integer as a number', () => {
  for (const seed of [0, 7, 2 ** 53 - 1, String(2 ** 53), '042', '-5', '1e3', '1.0'])
    expect(parseSeed(String(seed))).toBe(seed);
  expect(readWith(seedSchema, '" 12 "')).toBe(12);
  expect(readWith(seedSchema, '" "')).toMatchObject([{ expected: seedSchema.expected }]);
});

it('runs a shrunk scenario without a seed with the original seed and the first sixty', () => {
  const sixty = [...Array(61).keys()].slice(1);
  const summary = 'safe as in chaos, seed 700: a: b';
  expect(seedsOfScenario({ name: 'a-shrunk', summary })).toEqual([700, ...sixty]);
  expect(seedsOfScenario({ name: 'a-shrunk', summary: '' })).toEqual(sixty);
  expect(seedsOfScenario({ name: 'a-shrunk', summary, seed: 0 })).toEqual([0]);
  expect(seedsOfScenario({ name: 'a', summary })).toEqual([]);
});
