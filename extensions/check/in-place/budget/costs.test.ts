import { expect, it } from 'vitest';
import { BEST_PART } from '../../experiments/probes/probe-run.ts';
import { probeCost } from './costs.ts';

it.each([
  ['race', 1, undefined, 1, 2 + 1],
  ['kill', 1, undefined, 1, 6 + 1],
  ['race', 2, undefined, BEST_PART, 4 + 2 * BEST_PART],
  ['race', 2, undefined, BEST_PART + 1, 4 + BEST_PART],
  ['race', 2, 'rest', 2 * BEST_PART, 4 + 3 * BEST_PART],
  ['race', 1, 'rest', 1, 2 + BEST_PART],
])('prices a %s of %i requests (part: %s) with %i calls at %i', (kind, length, part, calls, cost) => {
  expect(probeCost({ kind, subjects: Array.from({ length }, () => ({})), part }, calls)).toBe(cost);
});
