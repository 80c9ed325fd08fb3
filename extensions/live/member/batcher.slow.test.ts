import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Batcher } from './batcher.ts';
import { MAX_COMMAND_BYTES } from './command-size.ts';
import { noLeaderError, unknownOutcomeError } from './proposals.ts';
import type { RaftError } from './raft-error.ts';

const TIMEOUT = 2_000;
const PER_BATCH = 4;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

const sleep = (ms: number) => new Promise((over) => setTimeout(over, ms));

/** Submits an item at each of the times to a mock cluster, and returns what became of each. */
async function outcomesOf(times: readonly number[], batchMs: (batch: number) => number, leaderAt = 0) {
  const start = performance.now();
  const applied = new Set<number>();
  let batches = 0;
  const batcher = new Batcher<number, string>(
    async (items, progress) => {
      while (!progress.isOver() && performance.now() - start < leaderAt) await sleep(20);
      if (progress.isOver()) return unknownOutcomeError();
      progress.sent();
      for (const item of items) applied.add(item);
      await sleep(batchMs(batches++));
      return items.map(() => ({ value: 'served' }));
    },
    TIMEOUT,
    (isSent) => (isSent ? unknownOutcomeError() : noLeaderError()),
  );
  const pending = times.map(async (at, item) => {
    await sleep(at);
    const code = await batcher
      .add(item, MAX_COMMAND_BYTES / PER_BATCH)
      .catch((error: RaftError) => error.code);
    return { at, code, waited: performance.now() - start - at };
  });
  await vi.runAllTimersAsync();
  return (await Promise.all(pending)).map((outcome, item) => ({ ...outcome, isApplied: applied.has(item) }));
}

const every = (ms: number, from: number, to: number) =>
  Array.from({ length: (to - from) / ms }, (_, at) => from + at * ms);

it('at five times the capacity, the capacity is served and the excess is refused early', async () => {
  const steady = (await outcomesOf(every(5, 0, 8_000), () => 100)).filter(({ at }) => at >= 4_000);
  const others = steady.filter(({ code }) => code !== 'served');
  expect(steady.length - others.length).toBe((4_000 / 100) * PER_BATCH);
  expect(
    new Set(others.map(({ code, waited }) => `${code} after at most ${Math.max(waited, 10)} ms`)),
  ).toEqual(new Set(['NO_LEADER after at most 10 ms']));
});

it('a burst after an overload can use its whole timeout', async () => {
  const outcomes = await outcomesOf(
    [...every(5, 0, 4_000), ...new Array<number>(18 * PER_BATCH).fill(5_500)],
    () => 100,
  );
  expect(outcomes.filter(({ at, code }) => at === 5_500 && code !== 'served')).toEqual([]);
});

it('an item that has timed out without a leader is not sent with the rest of its batch', async () => {
  expect(await outcomesOf([0, 100, 1_500], () => 10, 2_500)).toMatchObject([
    { code: 'NO_LEADER', isApplied: false },
    { code: 'NO_LEADER', isApplied: false },
    { code: 'served', isApplied: true },
  ]);
});

it('the queue is bounded without a leader', async () => {
  const outcomes = await outcomesOf(new Array<number>(2_000).fill(0), () => 10, Infinity);
  expect(outcomes.filter(({ waited }) => waited === TIMEOUT)).toHaveLength(400 * PER_BATCH);
});

it('callers that retry a refusal without a pause do not keep the queue from draining', async () => {
  const batcher = new Batcher<null, string>(
    (items) => sleep(100).then(() => items.map(() => ({ value: 'served' }))),
    TIMEOUT,
    noLeaderError,
  );
  const callers = Array.from({ length: 30 }, async () => {
    for (let attempt = 0; attempt < 1_000; attempt += 1) {
      const result = await batcher.add(null, MAX_COMMAND_BYTES).catch(() => null);
      if (result !== null) return result;
    }
    return 'gave up';
  });
  await vi.runAllTimersAsync();
  expect(new Set(await Promise.all(callers))).toEqual(new Set(['served']));
});

it('nothing is refused before an item has timed out, and NO_LEADER always means that nothing was applied', async () => {
  const times = fc.array(fc.nat(5_000), { maxLength: 120, size: 'max' });
  const durations = fc.array(fc.integer({ min: 1, max: 900 }), { minLength: 1 });
  await fc.assert(
    fc.property(times, durations, fc.nat(4_000), async (arrivals, batchMs, leaderAt) => {
      const outcomes = await outcomesOf(arrivals, (batch) => batchMs[batch % batchMs.length], leaderAt);
      const failed = outcomes.filter(({ code }) => code !== 'served');
      const firstEnd = (some: typeof failed) => Math.min(...some.map(({ at, waited }) => at + waited));
      expect(firstEnd(failed)).toBe(firstEnd(failed.filter(({ waited }) => waited === TIMEOUT)));
      expect(outcomes.filter(({ code, isApplied }) => isApplied === (code === 'NO_LEADER'))).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});
