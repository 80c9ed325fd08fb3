import { expect, it } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import { Bench, LEADING } from '../../testing/checker-cases.ts';
import { LeaseTimes } from './lease-times.ts';

// Each renewal is its time, the end of the lease and the term. All times are in milliseconds, and the run ends at 20.
it.each<[[number, number, number][], number, number, number]>([
  [
    [
      [0, 10, 2],
      [9, 30, 2],
    ],
    0,
    20,
    20,
  ],
  [
    [
      [0, 10, 2],
      [10, 30, 2],
    ],
    10,
    20,
    20,
  ],
  [
    [
      [2, 30, 2],
      [9, 30, 3],
    ],
    9,
    18,
    18,
  ],
  [
    [
      [1, 1, 2],
      [2, 5, 2],
      [7, 6, 2],
      [9, 20, 2],
    ],
    -0.001,
    14,
    18,
  ],
  [
    [
      [2, 30, 2],
      [9, -1, 2],
    ],
    -0.001,
    7,
    18,
  ],
])('adds up the leases %j', (renewals, since, right, n) => {
  const bench = new Bench();
  const [{ world }, leases] = [bench, bench.checker(LeaseTimes)];
  for (const [at, end, term] of renewals) {
    world.now = at * 1000;
    leases.update(
      0,
      patched(LEADING, { 'role.quorumSentAt': 0, 'fixed.lease': end * 1000, 'durable.term': term }),
    );
  }
  world.now = 20_000;
  expect(leases.sinceOf(0) / 1000).toEqual(since);
  expect(leases.totals()).toEqual({ right, n });
});
