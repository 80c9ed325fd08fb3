import { Session } from 'node:inspector';
import vm from 'node:vm';
import { afterEach, expect, it, vi } from 'vitest';
import { watching } from '../../../platform/watchdog/heartbeat.ts';
import { OUT_OF_MEMORY } from '../../../sim/index.ts';
import type { RunawayError } from '../../../sim/index.ts';
import { simulate } from '../script/simulate.ts';
import { program } from './current.ts';
import { runTimedScript } from './script-timeouts.ts';
import { stopProgram } from './stop-program.ts';

afterEach(() => {
  vi.restoreAllMocks();
  watching[0] = 0;
});

it("fails a stopped step with the program's innermost frames, and discards its stack only where that is safe", async () => {
  const post = vi.spyOn(Session.prototype, 'post').mockReturnValue();
  vi.spyOn(Session.prototype, 'connect').mockReturnValue();
  vi.spyOn(process as typeof process & { _fatalException(): void }, '_fatalException').mockReturnValue();
  const failRun = vi.fn<(error: RunawayError) => void>();
  /** Calls the stop function as the inspector does, on top of one frame in each file. */
  const stop = (resource: string, ...files: string[]) => {
    const evaluate = vm
      .compileFunction(`return stop('${resource}')`, ['stop'])
      .bind(null, stopProgram) as () => unknown;
    const run = files.reduce(
      (next, filename) =>
        vm.compileFunction('return next()', ['next'], { filename }).bind(null, next) as () => unknown,
      evaluate,
    );
    vi.clearAllMocks();
    const isStopped = run();
    const { cause, clues } = failRun.mock.lastCall?.[0].detail ?? {};
    return [isStopped, post.mock.calls.length, cause, clues?.map(({ lines }) => lines)];
  };
  expect(stop('time')).toEqual([true, 0, undefined, undefined]);
  await simulate(1, async (world) => {
    program().termination.failRun = failRun;
    program().sourceLocations = {
      machineLocation: (file: string) => (file.startsWith('/own') ? file : null),
      mapLoggedStacks: (text: string) => (text.includes('wrapper') ? '' : text),
    } as never;
    watching[0] = 1;
    expect(stop('time', '/other', '/own1', '/own-wrapper', '/own2', '/own3')).toEqual([
      true,
      1,
      'endless loop',
      [['at /own1:1:8', 'at /own2:1:8']],
    ]);
    expect(stop('memory', '/node:internal/timers', 'node:internal/timers')).toEqual([
      true,
      1,
      OUT_OF_MEMORY,
      [],
    ]);
    const postponed = [false, 0, 'endless loop', []];
    expect(stop('time', 'node:internal/timers')).toEqual(postponed);
    expect(runTimedScript(0, () => stop('time'))).toEqual(postponed);
    watching[0] = 0;
    expect(stop('time')).toEqual(postponed);
    program().sourceLocations = null;
    await world.sleep(1);
  });
});
