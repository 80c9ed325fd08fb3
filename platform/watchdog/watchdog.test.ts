import { syncBuiltinESMExports } from 'node:module';
import v8 from 'node:v8';
import vm from 'node:vm';
import threads from 'node:worker_threads';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { MAX_HEAP_BYTES, isHeapFull } from './heap.ts';
import { watching } from './heartbeat.ts';
import type { WatchedThread } from './watchdog-thread.ts';
import type * as Watchdog from './watchdog.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  syncBuiltinESMExports();
  watching[0] = 0;
});

let copies = 0;

/** Turns on a new copy of the watchdog, whose thread is a mock. */
async function watchdog(limit = '') {
  const copy = (await import(`./watchdog.ts?${(copies += 1)}`)) as typeof Watchdog;
  const started: WatchedThread[] = [];
  vi.spyOn(threads, 'Worker').mockImplementation(function (_source: unknown, options: threads.WorkerOptions) {
    const watched = options.workerData as WatchedThread;
    expect(options.eval).toBe(true);
    started.push(watched);
    onTestFinished(() => void vm.runInThisContext(`delete ${watched.stop}`));
    return { on: () => ({ unref() {} }) };
  } as never);
  syncBuiltinESMExports();
  vi.stubEnv('LOCKSTEP_STEP_LIMIT', limit);
  copy.setWatchdog(true);
  return { ...copy, started };
}

/** Replaces V8's heap with one whose sizes the test sets. */
function mockHeap(live: number) {
  const heap = { live, garbage: 0 };
  vi.spyOn(v8, 'getHeapStatistics').mockImplementation(
    () => ({ used_heap_size: heap.live + heap.garbage }) as never,
  );
  vi.spyOn(v8, 'setFlagsFromString').mockReturnValue();
  vi.spyOn(vm, 'runInNewContext').mockReturnValue(() => (heap.garbage = 0));
  syncBuiltinESMExports();
  return heap;
}

it.each([
  ['', [10]],
  ['12.25', [12.25]],
  ['0', []],
])('with the step limit %j, starts one thread at most', async (limit, seconds) => {
  const { setWatchdog, started } = await watchdog(limit);
  expect(watching[0]).toBe(1);
  setWatchdog(false);
  expect(watching[0]).toBe(0);
  expect(started.map(({ maxStepSeconds }) => maxStepSeconds)).toEqual(seconds);
});

it.each(['-1', '1s'])('rejects the step limit %s', async (limit) => {
  await expect(watchdog(limit)).rejects.toThrow('must be a number of seconds');
});

it('gives each copy of Lockstep its own function that stops steps', async () => {
  expect((await watchdog()).started[0]?.stop).not.toBe((await watchdog()).started[0]?.stop);
});

it('counts only live objects, and does not collect a heap that stays at the limit constantly', () => {
  const heap = mockHeap(0);
  const check = (excess: number, garbage: number) => {
    Object.assign(heap, { live: MAX_HEAP_BYTES + excess, garbage });
    return { isFull: isHeapFull(), garbage: heap.garbage };
  };
  const slack = MAX_HEAP_BYTES / 24;
  expect({
    belowLimit: check(-1, 1),
    atLimit: check(0, 1),
    withinSlack: check(0, slack),
    beyondSlack: check(1, slack),
    stillFull: check(1, 1),
    belowAgain: check(-1, 1),
  }).toEqual({
    belowLimit: { isFull: false, garbage: 1 },
    atLimit: { isFull: false, garbage: 0 },
    withinSlack: { isFull: false, garbage: slack },
    beyondSlack: { isFull: true, garbage: 0 },
    stillFull: { isFull: true, garbage: 0 },
    belowAgain: { isFull: false, garbage: 1 },
  });
});

it.each([
  ['a full heap', {}, 2],
  ['a heap with room', { live: 0 }, 0],
  ['no limit', { limit: '0' }, 0],
  ['the watchdog off', { isOn: false }, 0],
])('checks the heap after every eighth step: %s', async (_name, change, failures) => {
  const { live, limit, isOn } = {
    live: MAX_HEAP_BYTES + 1,
    limit: '',
    isOn: true,
    ...change,
  };
  const { setWatchdog, isHeapExhausted } = await watchdog(limit);
  setWatchdog(isOn);
  mockHeap(live);
  const alarms = Array.from({ length: 16 }, isHeapExhausted).filter(Boolean);
  expect(alarms).toHaveLength(failures);
  expect(watching[0]).toEqual(Number(isOn));
});
