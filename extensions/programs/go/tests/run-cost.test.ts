import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../../sim/index.ts';
import { costOf, isTooExpensive } from './run-cost.ts';

it.each([
  ['computes for seconds', 1e9, SECOND, false],
  ['computes for minutes', 2e10, SECOND, true],
  ['spins towards its timeout', 2e10, MINUTE, false],
])('decides whether to give up a test that %s', (_, jumps, elapsed, isGivenUp) => {
  const cost = costOf({ jumps, hostCalls: 1000, systemCalls: 50, memoryBytes: 1e7 }, 100);

  expect(isTooExpensive(cost, elapsed, 10 * MINUTE)).toBe(isGivenUp);
});

it.each([
  ['opens one socket', [204_000, 670, 50, 8.9e6], 14, 11],
  ['opens a hundred sockets', [3.07e6, 32_800, 3890, 13.2e6], 918, 256],
  ['reads the clock in a loop', [1e8, 9.43e6, 192, 8.9e6], 1251, 2413],
])('comes close to the measured time of a test that %s', (_, counts, events, measuredMs) => {
  const [jumps, hostCalls, systemCalls, memoryBytes] = counts;
  const ratio = costOf({ jumps, hostCalls, systemCalls, memoryBytes }, events) / measuredMs;

  expect(ratio).toBeGreaterThan(0.9);
  expect(ratio).toBeLessThan(1.4);
});
