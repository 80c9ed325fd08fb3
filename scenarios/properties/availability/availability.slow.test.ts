import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { Availability } from './availability.ts';
import { SAMPLED_PLANS, sampleRun } from './testing/sampled-run.ts';

/** Runs generated plans, and returns the record and the samples of each. */
const runs = (await fc.sample(SAMPLED_PLANS, { seed: 1, numRuns: 40 })).map((plan) => {
  let record: Availability | undefined;
  const sampled = sampleRun(plan, (context, view) => (record = Availability.of(context, view)));
  return { plan, ...sampled, record: record ?? expect.unreachable() };
});

it('agrees with independent samples on when the cluster has a connected majority', () => {
  const counts = { outage: 0, majority: 0 };
  for (const { plan, samples, record } of runs) {
    const wrong = samples.filter(({ at, hasMajority }) => {
      const period = record.periods.find(({ from, until }) => from <= at && at < until);
      counts[hasMajority ? 'majority' : 'outage'] += 1;
      return (period?.majority !== 'broken') !== hasMajority;
    });
    expect(wrong.slice(0, 1), JSON.stringify(plan)).toEqual([]);
  }
  expect(counts.outage).toBeGreaterThan(1000);
  expect(counts.majority).toBeGreaterThan(1000);
});

it('agrees with independent samples on when a client reaches that majority', () => {
  let cutOff = 0;
  for (const { plan, samples, record, client } of runs) {
    const wrong = samples.filter(({ at, hasMajority, isReached }) => {
      const period = record.reachedBy(client).find(({ from, until }) => from <= at && at < until);
      if (hasMajority && !isReached) cutOff += 1;
      return (period?.majority !== 'broken') !== isReached;
    });
    expect(wrong.slice(0, 1), JSON.stringify(plan)).toEqual([]);
  }
  expect(cutOff).toBeGreaterThan(100);
});

it('records no outage in which the cluster commits, once the messages in flight have arrived', () => {
  let outages = 0;
  for (const { plan, commits, record } of runs) {
    for (const { from, until } of record.periods.filter(({ majority }) => majority === 'broken')) {
      const drainedAt = from + SECOND + 100 * MILLISECOND;
      if (until > drainedAt) outages += 1;
      expect(
        commits.filter((at) => at > drainedAt && at < until),
        JSON.stringify(plan),
      ).toEqual([]);
    }
  }
  expect(outages).toBeGreaterThan(10);
});

it('rates a majority over lossy or slow links as degraded', () => {
  const degraded = runs.flatMap(({ record }) =>
    record.periods.filter(({ majority }) => majority === 'degraded'),
  );
  expect(degraded.length).toBeGreaterThan(5);
  for (const { plan, samples, record } of runs) {
    const isDegraded = (at: number) =>
      record.periods.some(({ from, until, majority }) => majority === 'degraded' && from <= at && at < until);
    expect(
      samples.filter(({ at, isImpaired }) => isDegraded(at) && !isImpaired),
      JSON.stringify(plan),
    ).toEqual([]);
  }
});
