import { expect, it } from 'vitest';
import { SeedRanges } from './seed-ranges.ts';

it.each([
  ['8 seeds until runs are measured', 1e6, null, 0, 8],
  ['a share for one of 64 workers', 128, null, 0, 2],
  ['5 s of work', 1e6, 125, 0, 40],
  ['at most 4,000 seeds', 1e6, 0, 0, 4000],
  ['a share for each worker near the end', 2000, 125, 100, 20],
  ['at least 1.5 s of work', 100, 125, 100, 12],
  ['no more than is left', 5, 125, 100, 5],
])('a range has %s', (_name, left, runMs, inProgress, size) => {
  const ranges = new SeedRanges(100 + left);
  if (runMs !== null) for (const runs of [3, 5]) ranges.recordDuration(runs, runs * runMs);
  expect(ranges.rangeFrom(101, inProgress)).toEqual({ from: 101, to: 100 + size });
});
