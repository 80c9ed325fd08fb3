import fc from 'fast-check';
import { expect, it } from 'vitest';
import { partial } from '../testing/checker-cases.ts';
import { documented } from '../testing/controllers.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { HeartbeatDelays } from './heartbeat-delays.ts';

const USUAL = 200_000;
const INTERVAL = 250_000;
const WORKING = { runsSince: () => -Infinity, between: () => ({ condition: 'works' }) };

/** Delivers the heartbeats of two nodes in the order of their arrival, and returns each with the bound after it. */
function deliver(delays: readonly (readonly number[])[]) {
  const world = new FakeWorld(2);
  const record = new HeartbeatDelays(documented, world, partial(WORKING));
  return delays
    .flatMap((both, round) => both.map((delay, from) => ({ from, delay, sentAt: round * INTERVAL + from })))
    .map((each) => ({ ...each, at: each.sentAt + each.delay }))
    .toSorted((a, b) => a.at - b.at)
    .map((each) => {
      world.now = each.at;
      record.onHeartbeat(each.from, 1 - each.from, each.sentAt);
      return { ...each, extra: record.extra(each.from, 1 - each.from) };
    });
}

it('bounds the moving average of half the round trips, for every weight from 1/12 to 1/4', () => {
  const delay = fc.oneof(
    { weight: 4, arbitrary: fc.integer({ min: 0, max: USUAL }) },
    fc.integer({ min: 0, max: 20_000_000 }),
  );
  const rounds = fc.array(fc.tuple(delay, delay), { maxLength: 60, size: 'max' });
  const holds = fc.property(rounds, fc.integer({ min: 4, max: 12 }), (delays, samples) => {
    const arrivals = deliver(delays);
    let average = 125_000;
    for (const { from, delay: back, sentAt, extra } of arrivals) {
      const outward = arrivals.findLast((each) => each.from === 1 && each.at <= sentAt);
      if (from === 1) continue;
      average += ((back + (outward?.delay ?? 0)) / 2 - average) / samples;
      // The bound is rounded down to whole microseconds at each step.
      expect(average).toBeLessThanOrEqual(USUAL + extra + 12);
    }
  });
  fc.assert(holds, { seed: 1, numRuns: 200 });
});

it('adds nothing again from 15 s after a heartbeat that took 2 s', () => {
  const usual = Array.from({ length: 70 }, () => [125_000, 125_000]);
  const extras = deliver([[2_000_000, 125_000], ...usual]).map(({ at, extra }) => ({ at, extra }));
  expect(extras.some(({ extra }) => extra > 0)).toBe(true);
  expect(extras.filter(({ at, extra }) => at > 15_000_000 && extra > 0)).toEqual([]);
});

it.each([
  { after: 'a start', counts: true },
  { after: 'a pause', counts: false },
])('a slow heartbeat just after $after extends the deadline: $counts', ({ after, counts }) => {
  const world = new FakeWorld(2);
  const record = new HeartbeatDelays(documented, world, partial({ ...WORKING, runsSince: () => 9_000_000 }));
  world.now = after === 'a start' ? 9_000_000 : 0;
  record.onStart(1);
  world.now = 9_000_001;
  record.onHeartbeat(0, 1, 0);
  expect(record.extra(0, 1) > 0).toBe(counts);
});
