import { expect, it } from 'vitest';
import { simulatedFleet } from './testing/simulated-fleet.ts';

it('counts each seed once, whenever workers of a fleet are lost', async () => {
  for (let seed = 1; seed <= 5; seed += 1) {
    const lost = { workers: 9, from: 0, to: 30_000 };
    expect((await simulatedFleet({ workers: 10, seeds: 2_000, lost, seed })).isComplete).toBe(true);
  }
});

const NONE_LOST = { workers: 0, from: 0, to: 0 };
const reply = (message: string) => Object.assign(new Error(message), { name: 'ReplyError' });

it.each([0, 3_500, 4_500, 5_500, 6_000])(
  'ends with a new worker if all others are lost after %i ms',
  async (at) => {
    const lost = { workers: 3, from: at, to: at };
    const outcome = await simulatedFleet({ workers: 3, seeds: 100, lost, replacementAt: 30_000, seed: 1 });
    expect(outcome.isComplete).toBe(true);
  },
);

it('ends with a new worker if the only one is lost with the only range', async () => {
  // The worker has the range for a moment, after a poll and the start of its thread.
  const outcomes = [];
  for (let at = 2_300; at < 3_500; at += 25) {
    const lost = { workers: 1, from: at, to: at };
    outcomes.push(await simulatedFleet({ workers: 1, seeds: 1, lost, replacementAt: 9_000, seed: 1 }));
  }
  expect(outcomes.filter(({ isComplete }) => !isComplete)).toEqual([]);
  expect(outcomes.some(({ elapsedMs }) => elapsedMs > 20_000)).toBe(true);
});

it.each(['getWorkersCount', 'getJobLogs'])('ends although the server always refuses %s', async (refused) => {
  const refusalOf = (method: string) =>
    method === refused ? reply('NOPERM this user has no permissions') : null;
  expect(
    (await simulatedFleet({ workers: 1, seeds: 200, lost: NONE_LOST, refusalOf, seed: 1 })).isComplete,
  ).toBe(true);
});

it.each(['OOM command not allowed', 'LOADING Redis is loading', 'READONLY You cannot write'])(
  'ends after the server has replied "%s" for a minute',
  async (message) => {
    const refusalOf = (_method: string, at: number) => (at > 4_000 && at < 64_000 ? reply(message) : null);
    const outcome = await simulatedFleet({ workers: 2, seeds: 500, lost: NONE_LOST, refusalOf, seed: 1 });
    expect(outcome.isComplete).toBe(true);
  },
);

it.each([
  "CROSSSLOT Keys in request don't hash to the same slot",
  'NOPERM no permissions',
  'OOM command not allowed',
])('ends with the cause if the server keeps replying "%s"', async (message) => {
  const refusalOf = (_method: string, at: number) => (at > 4_000 ? reply(message) : null);
  const ended = simulatedFleet({ workers: 2, seeds: 500, lost: NONE_LOST, refusalOf, seed: 1 });
  await expect(ended).rejects.toMatchObject({
    kind: 'usage',
    message: `--queue: cannot use redis://queue: ${message}`,
  });
});

it('ends with the cause if the server refuses only writes, after the seeds are queued', async () => {
  const refusalOf = (method: string, at: number) =>
    at > 4_000 && !method.startsWith('get') ? reply('READONLY You cannot write') : null;
  await expect(simulatedFleet({ workers: 0, seeds: 4, lost: NONE_LOST, refusalOf, seed: 1 })).rejects.toThrow(
    'READONLY',
  );
});

it('collects what the workers finish although the server takes no new jobs', async () => {
  const refusalOf = (method: string, at: number) =>
    at > 1_000 && method === 'addBulk' ? reply('OOM command not allowed') : null;
  const fleet = { workers: 0, replacementAt: 9_000, seeds: 4, lost: NONE_LOST, refusalOf, seed: 1 };
  expect((await simulatedFleet(fleet)).isComplete).toBe(true);
});
