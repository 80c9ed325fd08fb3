import { expect, it } from 'vitest';
import type { CampaignFailure } from '../../reports/index.ts';
import { sampleViolation } from '../../reports/testing/sample.ts';
import { SoonestFailures } from './shrink-kinds.ts';

const failure = (seed: number, message: string, events: number): CampaignFailure => ({
  seed,
  violation: { ...sampleViolation, message },
  events,
  faults: 1,
  skipped: 0,
  files: {},
});

it('shrinks of each kind the failure that came after the fewest events, whatever came in which part', () => {
  const first = [failure(2, '4 of 3 chairs are sold', 900), failure(3, 'an order is lost', 50)];
  const next = [failure(5, '2 of 1 chairs are sold', 300), failure(6, '7 of 5 chairs are sold', 300)];
  const seeds = ({ all }: SoonestFailures): unknown[] => all.map(({ seed }) => seed);
  expect(seeds(new SoonestFailures([...first, ...next]))).toEqual([5, 3]);
  expect(seeds(new SoonestFailures(next, new SoonestFailures(first)))).toEqual([5, 3]);
});
