import { expect, it, vi } from 'vitest';
import { defineSystem } from '../../../../sim/index.ts';
import { simulate } from '../../script/simulate.ts';
import { observedRun } from '../../testing/observed-run.ts';
import { GoMemory } from '../linux/memory.ts';
import { CallArguments } from '../testing/call-arguments.ts';
import { ADDRESSES, mockGoProgram } from '../testing/mock-runtime.ts';
import type { MockRuntime } from '../testing/mock-runtime.ts';
import { writeArguments } from './arguments.ts';

/** Runs an action in a Go process. `call` takes its arguments in the notation of transcripts. */
async function inProcess<T>(
  action: (runtime: MockRuntime, call: (name: string, args: string) => number) => T,
  packages?: readonly string[],
) {
  let result: T | undefined;
  let logs: readonly string[] = [];
  let state: unknown;
  const main = (runtime: MockRuntime) => {
    const args = new CallArguments(runtime.memory);
    result = action(runtime, (name, text) => runtime.call(name, ...args.parse(text, [])));
    return {};
  };
  await simulate(
    1,
    async (world) => {
      await world.start('app', mockGoProgram(main, packages));
      [logs, state] = [world.logs('app'), world.state('app')];
    },
    { timeout: '1s' },
  );
  return { result, logs, state };
}

it.each([
  [[], []],
  [['github.com/antithesishq/antithesis-sdk-go/assert'], ['ANTITHESIS_SDK_LOCAL_OUTPUT=/dev/assertions']],
])('passes argv and envp to a program with the packages %j', async (packages, added) => {
  const { result = [] } = await inProcess(({ memory, started: [count, array] }) => {
    const view = new GoMemory(memory);
    const strings = (at: number): string[] =>
      view.int64(at) === 0 ? [] : [view.text(view.int64(at)), ...strings(at + 8)];
    return [strings(array), strings(array + 8 * (count + 1)).filter((each) => /^(?:NAME|ANTI)/.test(each))];
  }, packages);
  expect(result).toEqual([
    ['/app', '-v'],
    ['NAME=é', ...added],
  ]);
});

it('refuses arguments that would overwrite the data of the program', async () => {
  const run = inProcess(({ memory }) => writeArguments(new GoMemory(memory), ['x'.repeat(8180)], {}));
  await expect(run).rejects.toThrow('more than 8 KiB');
});

it.each([0, 2])('exits with the code %i, after its unfinished line', async (code) => {
  const outcome = await inProcess((_runtime, call) => {
    call('linux.call', "[64 1 'last'] 0");
    call('gojs.runtime.wasmExit', `[0 ${code}]`);
  });
  expect(outcome).toMatchObject({ logs: ['last'], state: { exitCode: code } });
});

it('names four functions of a panic beside those of loggers, and keeps its whole stack', async () => {
  const names = ['log.Panic', 'main.f1', 'main.f2', 'main.f3', 'main.f4', 'main.f5'];
  const stack = names.map((name, line) => `${name}()\n\ta.go:${line}\n`).join('');
  const app = mockGoProgram((runtime) => {
    runtime.process.output.write('runtime', Buffer.from(`panic: broken\n\ngoroutine 1 [running]:\n${stack}`));
    runtime.call('gojs.runtime.wasmExit', ...new CallArguments(runtime.memory).parse('[0 2]', []));
    return {};
  });
  const { violation } = await observedRun(defineSystem({ nodes: { app } }), { faults: [] });
  const frames = names.map((name, line) => `${name} (a.go:${line})`);
  expect(violation).toMatchObject({
    property: 'no-crash',
    seen: `it threw at ${frames.slice(1, 5).join(', called by ')}`,
    clues: [{ label: 'stack', lines: frames }],
  });
});

it('records the first stack of a step in the trace, and has Go print each stack once', async () => {
  const { result } = await inProcess((runtime, call) => {
    const tell = vi.spyOn(runtime.running.kernel.out, 'tell');
    const isPrinted = [1, 2].map(() => {
      const isNew = runtime.call('process.wantsCallers', 64) + call('process.callers', '[7 8] 2') === 2;
      if (isNew) {
        runtime.call('process.listing', 2);
        call('gojs.runtime.wasmWrite', "[0 2 'os.write()\n\tos/a.go:1\nmain.save()\n\tapp/main.go:7\n']");
        runtime.call('process.listing', 0);
      }
      call('linux.call', "[64 1 'x'] 0");
      return isNew;
    });
    return { isPrinted, told: tell.mock.calls.map(([action]) => action()) };
  });
  expect(result).toEqual({ isPrinted: [true, false], told: [{ stack: ['main.save (app/main.go:7)'] }] });
});

it.each([
  ['an address outside the memory', `[64 1 ${2 ** 31} 5] 0`, /5 bytes at the address 2147483648 are outside/],
  ['a path outside the memory', `[56 CWD ${2 ** 31} 0] 0`, /at the address 2147483648 are outside/],
  ['a failed call on the device for assertions', '[82 3] 0', /fsync on \/dev\/assertions gives the errno 22/],
])('ends the run with an internal error for %s', async (_, args, message) => {
  const run = inProcess((_runtime, call) => {
    call('linux.call', '[56 CWD "/dev/assertions" RDWR] 0');
    call('linux.call', args);
  });
  await expect(run).rejects.toMatchObject({
    name: 'BoundaryError',
    message: expect.stringMatching(message) as unknown,
  });
});

it('lets the SDK empty its device for assertions', async () => {
  const { result } = await inProcess((runtime, call) => {
    call('linux.call', '[56 CWD "/dev/assertions" RDWR] 0');
    const [frame] = new CallArguments(runtime.memory).parse('[46 3 0]', []);
    runtime.call('linux.call', frame, 0);
    return runtime.memory.readInt32LE(frame);
  });
  expect(result).toBe(0);
});

it('delivers an event that arises while Go runs only after Go has blocked', async () => {
  const { result } = await inProcess((runtime, call) => {
    const seen: string[] = [];
    runtime.onEvent = (kind) => {
      if (kind === 'read') call('linux.call', '[63 3 bulk:1] 0');
      seen.push(kind);
    };
    call('linux.call', '[59 {} NONBLOCK] 0');
    for (const descriptor of [3, 4]) runtime.call('linux.watch', descriptor, 1);
    call('linux.call', "[64 4 'x'] 0");
    return seen;
  });
  expect(result).toEqual(['read', 'write']);
});

it('lists its goroutines without a log line, and without advancing its clock', async () => {
  const { result, logs } = await inProcess((runtime, call) => {
    const now = () => (runtime.call('gojs.runtime.nanotime1', 100), runtime.memory.readInt32LE(108));
    const times = [now()];
    runtime.onInspection = () => {
      times.push(now());
      runtime.call('process.listing', 1);
      call(
        'gojs.runtime.wasmWrite',
        "[0 2 'goroutine 1 alive 2000000000 chan send\nmain.work()\n\tapp/main.go:7\n\n']",
      );
      runtime.call('process.listing', 0);
    };
    runtime.running.goroutines(0);
    const goroutines = runtime.running.goroutines(0);
    call('gojs.runtime.wasmWrite', "[0 2 'later\n']");
    return { goroutines, nanos: [...times, now()].map((time) => time - times[0]) };
  });
  expect(result).toEqual({
    goroutines: ['main.work (app/main.go:7) in chan send for 2 s'],
    nanos: [0, 0, 0, 1],
  });
  expect(logs).toEqual(['later']);
});

it('reports the timers that can still fire', async () => {
  const { result } = await inProcess(({ memory, running, process }) => {
    const timers = ['[0 1500 0 1]', '[0 9000 5 0]', '[0 7000 0 4]', '[0 0 0 0]', `[0 ${2 ** 60} 0 0]`];
    const [slice] = new CallArguments(memory).parse(`[${timers.join(' 0 ')}]`, []);
    new GoMemory(memory).setStruct(ADDRESSES.timers, [slice, timers.length]);
    const pending = running.expiries();
    process.release();
    return [pending, running.expiries()];
  });
  expect(result).toMatchObject([
    [
      { kind: 'timer', due: 2 },
      { kind: 'interval', due: 9 },
    ],
    [],
  ]);
});

it('reports as untouched only the mapped memory that could not be written', async () => {
  const { result } = await inProcess(({ process }, call) => {
    for (const protection of ['READ|WRITE', 'READ'])
      call('linux.call', `[222 0 5000 ${protection} PRIVATE|ANONYMOUS -1 0] 0`);
    return process.release().map(({ start, end }) => [start - ADDRESSES.heap, end - start]);
  });
  expect(result).toEqual([
    [8192, 0],
    [65_536, 8192],
  ]);
});

function notesOf(lines: readonly object[], stream = 'stdout') {
  return inProcess(({ running, process }) => {
    const note = vi.spyOn(running.kernel, 'note');
    for (const line of lines) process.output.write(stream, Buffer.from(`${JSON.stringify(line)}\n`));
    return note.mock.calls.flat();
  }).then(({ result }) => result);
}

it('turns printed lines into the notes of lockstep/assert', async () => {
  expect(
    await notesOf([
      { lockstep: 'operation', id: 1, input: 'get' },
      { lockstep: 'owning', id: 1, name: 'lock' },
      { lockstep: 'ok', id: 1, result: 5 },
      { lockstep: 'operation', id: 1, input: 'put' },
      { lockstep: 'fail', id: 1 },
      { lockstep: 'done', job: 7 },
      { lockstep: 'end', id: 1 },
      { other: true },
    ]),
  ).toMatchObject([
    { kind: 'operation', input: 'get' },
    { kind: 'owns', name: 'lock' },
    { kind: 'operation-ok', output: 5 },
    { kind: 'operation', input: 'put' },
    { kind: 'operation-failed' },
    { kind: 'done', job: '7' },
    { kind: 'owns-no-more', name: 'lock' },
    { kind: 'log', level: 'info' },
  ]);
  const assertion = { hit: true, assert_type: 'always', condition: true, message: 'it' };
  expect(
    await notesOf([{ antithesis_sdk: {} }, { antithesis_assert: assertion }], 'assertions'),
  ).toStrictEqual([{ kind: 'always', sentence: 'it', holds: true }]);
});

it.each([
  [{ lockstep: 'owning', id: 1 }, 'Its id is in use.'],
  [{ lockstep: 'ok', id: 1 }, 'Nothing with its id is in progress.'],
  [{ lockstep: 'done' }, 'It lacks "job".'],
  [{ lockstep: 'other' }, 'must be operation, ok'],
])('refuses the line %j', async (line, cause) => {
  await expect(notesOf([{ lockstep: 'owning', id: 1 }, line])).rejects.toThrow(cause);
});

/** Makes a watched pipe readable. */
function causeEvent(runtime: MockRuntime, call: (name: string, args: string) => number): void {
  call('linux.call', '[59 {} NONBLOCK] 0');
  for (const descriptor of [3, 4]) runtime.call('linux.watch', descriptor, 1);
  call('linux.call', "[64 4 'x'] 0");
}

it.each([
  [new RangeError('Maximum call stack size exceeded'), 'a recursion of thousands of calls in Go'],
  [new RangeError('other'), 'a call of the Go program app has failed: other'],
  [Object.assign(new Error('call stack'), { name: 'RuntimeError' }), 'no-crash: call stack'],
])('tells a deep recursion, an error of the host and a trap apart: %s', async (error, message) => {
  const run = inProcess((runtime, call) => {
    runtime.onEvent = () => {
      throw error;
    };
    causeEvent(runtime, call);
  });
  await expect(run).rejects.toThrow(message);
});

it('never resumes Go after its instance has been released', async () => {
  const { result } = await inProcess((runtime, call) => {
    let resumptions = 0;
    runtime.onEvent = runtime.onInspection = () => {
      if ((resumptions += 1) === 1) call('linux.call', '[63 3 bulk:1] 0');
      runtime.process.release();
    };
    causeEvent(runtime, call);
    call('linux.call', "[64 4 'x'] 0");
    runtime.running.goroutines(0);
    return resumptions;
  });
  expect(result).toBe(1);
});

it('records the delays of its timers in milliseconds', async () => {
  const { result } = await inProcess((runtime) => {
    runtime.call('process.timerSet', 2.6e6);
    return [...runtime.running.timerLists.delays];
  });
  expect(result).toEqual([3]);
});
