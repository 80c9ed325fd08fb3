import { expect, it } from 'vitest';
import { processorsOf, sharesProcess } from './seed-environment.ts';

const DEFAULT_SEEDS = Array.from({ length: 10 }, (_, at) => at + 1);

it('gives one of the default seeds a single processor, and half of them a shared process', () => {
  expect(DEFAULT_SEEDS.filter((seed) => processorsOf(seed, {}) === 1)).toEqual([7]);
  expect(DEFAULT_SEEDS.filter(sharesProcess)).toEqual([2, 4, 6, 8, 10]);
});

it('varies the environment of seeds that are no numbers', () => {
  expect(new Set(DEFAULT_SEEDS.map((seed) => sharesProcess(`commit ${seed}`))).size).toBe(2);
});

it.each([
  ['16', 16],
  ['0', 4],
  ['many', 4],
])('takes GOMAXPROCS=%s as %i processors', (GOMAXPROCS, expected) => {
  expect(processorsOf(1, { GOMAXPROCS })).toBe(expected);
});
