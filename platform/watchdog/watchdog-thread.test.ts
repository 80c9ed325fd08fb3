import { EventEmitter } from 'node:events';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { watchThread } from './watchdog-thread.ts';

afterEach(() => void vi.restoreAllMocks());

const MB = 2 ** 20;

/** What the operating system and the inspector report. Sizes are in MB, and all readings are relative to the start. */
const START = {
  beat: 1,
  watching: 1,
  seconds: 0,
  rss: 0,
  heap: 0,
  garbage: 0,
  unusedHeap: 0,
  ownFaults: 0,
  otherFaults: 0,
  stack: ['a', 'b'],
  canStop: true,
  returnsWhileProfiled: false,
};
type Readings = typeof START;
type Tick = readonly [change: Partial<Readings>, reaction: string];

/** Watches a mock thread whose steps may take 20 s and 800 MB, and returns the watchdog's reaction to each change. */
async function reactions(ticks: readonly Tick[], threadId: number, statFile: string | null): Promise<Tick[]> {
  const now = { ...START };
  const [heartbeat, watching] = [new Int32Array(1), new Int32Array(1)];
  const events: string[] = [];
  const open = new Set<string>();
  const methods: Record<string, (params: { expression: string }) => unknown> = {
    'Runtime.getHeapUsage'() {
      const usedSize = (100 + now.heap + now.garbage) * MB;
      return { usedSize, totalSize: usedSize + now.unusedHeap * MB };
    },
    'HeapProfiler.stopSampling'() {
      events.push('collect');
      now.garbage = 0;
    },
    'Profiler.stop'() {
      events.push('profile');
      if (now.returnsWhileProfiled) heartbeat[0] = now.beat += 1;
      return { profile: { nodes: now.stack.map((url) => ({ callFrame: { url } })) } };
    },
    'Runtime.evaluate'({ expression }) {
      events.push(heartbeat[0] === -now.beat ? expression : 'stop without a claim');
      return now.canStop ? undefined : { result: { value: false } };
    },
  };
  class Session extends EventEmitter {
    connectToMainThread(): void {
      events.push('measure');
      open.add('main');
    }
    disconnect(): void {
      open.delete('main');
    }
    post(
      method: string,
      params: Record<'sessionId' | 'message' | 'expression', string>,
      done: (...all: unknown[]) => void,
    ): void {
      if (method === 'NodeWorker.enable') {
        expect(params).toEqual({ waitForDebuggerOnStart: false });
        for (const sessionId of ['1', '12']) {
          open.add(sessionId);
          this.emit('NodeWorker.attachedToWorker', {
            params: { sessionId, workerInfo: { title: `[worker ${sessionId}]` } },
          });
        }
      } else if (method === 'NodeWorker.detach') open.delete(params.sessionId);
      else if (threadId === 0) done(null, methods[method]?.(params));
      else if (params.sessionId === String(threadId)) {
        const request = JSON.parse(params.message) as { id: number; method: string; params: never };
        const message = JSON.stringify({ id: request.id, result: methods[request.method]?.(request.params) });
        this.emit('NodeWorker.receivedMessageFromWorker', { params: { message } });
      }
    }
  }
  const readFileSync = (file: string | null) =>
    file && `7 (a) b) R 4 5 6 7 8 9 ${500 + now.ownFaults} 11 12 13 ${(50 + now.seconds) * 100} 15`;
  const modules = vi.spyOn(process, 'getBuiltinModule').mockReturnValue({ readFileSync, Session });
  const interval = vi.spyOn(globalThis, 'setInterval').mockReturnValue(null as never);
  vi.spyOn(process.memoryUsage, 'rss').mockImplementation(() => (1000 + now.rss) * MB);
  vi.spyOn(process, 'resourceUsage').mockImplementation(
    () => ({ minorPageFault: 900 + now.ownFaults + now.otherFaults }) as never,
  );
  if (statFile === null)
    vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: (50 + now.seconds) * 1e6, system: 0 }));
  const limits = { maxStepSeconds: 20, maxStepBytes: 800 * MB, maxHeapBytes: 2100 * MB };
  void watchThread({ threadId, statFile, heartbeat, watching, stop: 'stop', ...limits });
  const tick = interval.mock.calls[0]?.[0] as () => void;
  modules.mockRestore();
  interval.mockRestore();
  const seen: Tick[] = [];
  for (const [change] of [[{}], ...ticks] as const) {
    Object.assign(now, change);
    [heartbeat[0], watching[0]] = [now.beat, now.watching];
    tick();
    await new Promise(setImmediate);
    await new Promise(setImmediate);
    expect(heartbeat[0]).toBe(now.beat);
    expect([...open]).toEqual([]);
    seen.push([change, events.splice(0).join(' ')]);
  }
  return seen.slice(1);
}

const TIME = "measure profile stop('time')";
const MEMORY = "measure collect profile stop('memory')";

const CASES: Record<string, readonly Tick[]> = {
  'stops a step at its limit of CPU time, and again every 2 s': [
    [{ seconds: 0.25 }, ''],
    [{ seconds: 0.5 }, 'measure'],
    [{ seconds: 19.75 }, 'measure'],
    [{ seconds: 20 }, TIME],
    [{ seconds: 21.75, heap: 900 }, 'measure'],
    [{ seconds: 22 }, "measure stop('time')"],
  ],
  'retries at once if the step could not be stopped': [
    [{ seconds: 20, canStop: false }, TIME],
    [{}, "measure stop('time')"],
  ],
  'does nothing while it is off, or between steps': [
    [{ seconds: 30, watching: 0 }, ''],
    [{ watching: 1, beat: 0 }, ''],
    [{ seconds: 60 }, ''],
  ],
  'stops the same code after a twentieth of the time, and compares other code whenever its time has doubled':
    [
      [{ seconds: 20 }, TIME],
      [{ beat: 2, stack: ['a', 'c'] }, ''],
      [{ seconds: 20.75 }, 'measure'],
      [{ seconds: 21 }, 'measure profile'],
      [{ seconds: 21.75 }, 'measure'],
      [{ seconds: 22, stack: ['b', '', 'node:fs', 'a', 'b'] }, TIME],
    ],
  'does not remember a stack without code of the program': [
    [{ seconds: 20, stack: ['node:fs'] }, TIME],
    [{ beat: 2 }, ''],
    [{ seconds: 30 }, 'measure'],
  ],
  'neither stops nor remembers a step that has just returned': [
    [{ seconds: 20, returnsWhileProfiled: true }, 'measure profile'],
    [{}, ''],
    [{ seconds: 30 }, 'measure'],
  ],
  'measures growth from the smallest size of the process': [
    [{ rss: -100 }, ''],
    [{ rss: -69 }, ''],
    [{ rss: -68 }, 'measure'],
  ],
  'limits the objects that a step keeps, to an eighth for the same code': [
    [{ rss: 32 }, 'measure'],
    [{ heap: 799 }, 'measure'],
    [{ garbage: 1 }, 'measure collect'],
    [{ heap: 800 }, MEMORY],
    [{ beat: 2 }, ''],
    [{ rss: 64 }, 'measure'],
    [{ heap: 899 }, 'measure'],
    [{ heap: 900 }, MEMORY],
  ],
  'counts buffers, but not the unused part of the heap': [
    [{ rss: 849, unusedHeap: 50, ownFaults: 10 }, 'measure'],
    [{ rss: 850 }, MEMORY],
  ],
  'stops a step at once when the heap is full': [
    [{ rss: 32, heap: 2000 }, 'measure'],
    [{ heap: 2001 }, "measure collect stop('memory')"],
  ],
};

describe.each([
  ['the main thread, without /proc', 0, null],
  ['a worker thread', 12, 'stat'],
])('the watchdog of %s', (_name, threadId, statFile) => {
  it.each(Object.entries(CASES))('%s', async (_case, ticks) => {
    expect(await reactions(ticks, threadId, statFile)).toEqual(ticks);
  });
});

it('attributes the growth of the process to its threads by their page faults', async () => {
  const ticks: Tick[] = [
    [{ rss: 3199, ownFaults: 10, otherFaults: 30 }, 'measure'],
    [{ rss: 3200 }, MEMORY],
  ];
  expect(await reactions(ticks, 12, 'stat')).toEqual(ticks);
});
