import { expect, it } from 'vitest';
import type { CampaignFailure } from '../../reports/index.ts';
import { sampleViolation } from '../../reports/testing/sample.ts';
import { ShortestFailures } from './shrink-kinds.ts';

const failure = (seed: number, message: string, events: number): CampaignFailure => ({
  seed,
  violation: { ...sampleViolation, message },
  events,
  faults: 1,
  skipped: 0,
  files: {},
});

it('shrinks the failure with the fewest events of each kind, however the failures are split into parts', () => {
  const first = [failure(2, '4 of 3 chairs are sold', 900), failure(3, 'an order is lost', 50)];
  const next = [failure(5, '2 of 1 chairs are sold', 300), failure(6, '7 of 5 chairs are sold', 300)];
  const seeds = ({ all }: ShortestFailures): unknown[] => all.map(({ seed }) => seed);
  expect(seeds(new ShortestFailures([...first, ...next]))).toEqual([5, 3]);
  expect(seeds(new ShortestFailures(next, new ShortestFailures(first)))).toEqual([5, 3]);
});

it('shrinks only the first ten kinds', () => {
  const failures = [...'abcdefghijk'].map((name, seed) => failure(seed, `the ${name}x is lost`, 1));
  expect(new ShortestFailures(failures).all).toEqual(failures.slice(0, 10));
});
