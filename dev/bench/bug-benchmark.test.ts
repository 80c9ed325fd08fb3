import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { bugTable, meanSeconds } from './bug-benchmark.ts';
import { MEASURED_BUGS } from './known-bugs.ts';

it.each(Object.entries(MEASURED_BUGS))(
  'the list for %s names each bug once, and only known ones',
  (_, ids) => {
    expect(new Set(ids).size).toBe(ids.length);
    expect(
      ids.filter((id) => !existsSync(new URL(`../../scenarios/mutants/${id}.json`, import.meta.url))),
    ).toEqual([]);
  },
);

it('the mean over several bugs is geometric, and excludes the sample without a bug', () => {
  const samples = [
    { bug: null, seconds: [60], seeds: [100], found: 0 },
    { bug: 'no-noop', seconds: [1, 3], seeds: [2, 4], found: 2 },
    { bug: 'apply-twice', seconds: [8, 8], seeds: [100, 9], found: 1 },
  ];
  expect(meanSeconds(samples)).toBeCloseTo(4, 10);
  expect(bugTable('swarm', samples)).toBe(`CPU time until swarm finds a known bug, mean of the searches
  no-noop         2.00 s    3.0 seeds  found 2 of 2 times
  apply-twice     8.00 s   54.5 seeds  found 1 of 2 times
  geometric mean     4.00 s
Without a bug, 100 seeds per minute of CPU time`);
});
