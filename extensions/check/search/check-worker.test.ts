import { expect, it, onTestFinished, vi } from 'vitest';
import { LabError } from '../experiments/lab/lab-error.ts';
import { WarmWorld } from '../experiments/lab/simulated/warm-world.ts';
import { MINUTE } from '../../../sim/index.ts';
import { CheckWorker } from './check-worker.ts';

const stepOf = (isWebhook: boolean) => ({ request: { isWebhook } });
const SURVEY = { kind: 'survey', forMs: 100, startsAt: 0, step: stepOf(false) };
const probeOf = (probe: object) => ({
  ...SURVEY,
  kind: 'probe',
  known: [],
  probe: { subjects: [], ...probe },
});

/** A worker whose worlds take 10 ms to start, and 10 ms for each task. */
function scriptedWorker({ age = 0, isStopped = false } = {}) {
  let now = 1000;
  const run = vi.fn((_work: unknown, isWanted: () => boolean) => {
    now += 10;
    return isWanted() ? { result: 'done' } : null;
  });
  const close = vi.fn();
  const create = vi.spyOn(WarmWorld, 'create').mockResolvedValue({ age, run, close });
  onTestFinished(() => create.mockRestore());
  return { worker: new CheckWorker({}, { clock: () => now }, () => isStopped), create, run, close };
}

it.each([
  ['a survey', 10, 1, SURVEY],
  ['a survey', 11, 2, SURVEY],
  ['a webhook', 3, 1, { ...SURVEY, step: stepOf(true) }],
  ['a webhook', 4, 2, { ...SURVEY, step: stepOf(true) }],
  ['a probe', 4, 1, probeOf({ subjects: [stepOf(false), undefined] })],
  ['a race with a webhook', 4, 2, probeOf({ subjects: [stepOf(false), stepOf(true)] })],
  ['two instances', 0, 2, probeOf({ instances: 2 })],
  ['another start time', 0, 2, { ...SURVEY, startsAt: 1 }],
])('runs %s after %i minutes in world number %i', async (_, minutes, worlds, task) => {
  const { worker, create, close } = scriptedWorker({ age: minutes * MINUTE });
  await worker.run(SURVEY);
  expect(await worker.run(task)).toMatchObject({ done: { result: 'done' }, startMs: 10 });
  expect(create).toHaveBeenCalledTimes(worlds);
  expect(close).toHaveBeenCalledTimes(worlds - 1);
});

it.each([
  [{ forMs: 10 }, false, 1, null],
  [{ forMs: 20 }, false, 2, null],
  [{}, true, 1, null],
  [{ kind: 'flow' }, false, 2, { result: 'done' }],
])('discards its world after a task with %j (stopped: %s)', async (fields, isStopped, runs, done) => {
  const { worker, run, close } = scriptedWorker({ isStopped });
  expect(await worker.run({ ...SURVEY, ...fields })).toMatchObject({ done, failure: null });
  expect(run).toHaveBeenCalledTimes(runs);
  expect(close).toHaveBeenCalledTimes(1);
});

it("returns a lab's error as the failure of the task", async () => {
  const { worker, run } = scriptedWorker();
  run.mockRejectedValue(new LabError('no port'));
  expect(await worker.run(SURVEY)).toMatchObject({ done: null, failure: { message: 'no port' } });
});

it.each([
  [30, false, 2],
  [31, false, 3],
  [99, true, 0],
])('runs a series for %i ms (stopped: %s) up to task %i', async (forMs, isStopped, tasks) => {
  const { worker } = scriptedWorker({ isStopped });
  const { done } = await worker.run({
    kind: 'series',
    forMs,
    maxExperiments: 1,
    tasks: [SURVEY, SURVEY, SURVEY],
  });
  expect(done?.result).toHaveLength(tasks);
});

it('tells the later probes of a series about crashes, and stops at its number of experiments', async () => {
  const { worker } = scriptedWorker();
  const runSeries = worker.run.bind(worker);
  const findings = ['crash', 'race'].map((kind) => ({ kind, id: `${kind} a` }));
  const runTask = vi.spyOn(worker, 'run').mockResolvedValue({ findings, experiments: 2 });
  const tasks = [{}, {}, {}].map(probeOf);
  expect(await runSeries({ kind: 'series', forMs: 9, maxExperiments: 4, tasks })).toMatchObject({
    experiments: 4,
  });
  expect(runTask.mock.calls).toMatchObject([[{ known: [], forMs: 9 }], [{ known: ['crash a'] }]]);
});
