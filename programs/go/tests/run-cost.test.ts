import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../sim/index.ts';
import { costOf, isTooExpensive } from './run-cost.ts';

it.each([
  ['computes for seconds', 1e9, SECOND, false],
  ['computes for minutes', 2e10, SECOND, true],
  ['spins towards its timeout', 2e10, MINUTE, false],
])('decides whether to give up a test that %s', (_, jumps, elapsed, isGivenUp) => {
  const cost = costOf({ jumps, hostCalls: 1000, memoryBytes: 1e7 }, 100);

  expect(isTooExpensive(cost, elapsed, 10 * MINUTE)).toBe(isGivenUp);
});
