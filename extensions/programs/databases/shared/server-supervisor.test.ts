import type { ChildProcess } from 'node:child_process';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { keepEventLoopAlive } from '../../runtime/real-work.ts';
import { MACHINE_CLOCK } from './clock/machine-clock.generated.ts';
import { ServerSupervisor } from './server-supervisor.ts';

afterEach(() => void vi.useRealTimers());

/** Runs the server `one`, which prints its libraries and exits. */
async function afterOneServer(preloads?: boolean): Promise<ServerSupervisor> {
  const command = 'echo "[$LD_PRELOAD]"';
  const supervisor = new ServerSupervisor({
    name: 'mock',
    programs: '/bin',
    user: null,
    libraries: [MACHINE_CLOCK],
    preloads,
    prepare: '',
    command,
  });
  onTestFinished(() => supervisor.close());
  await keepEventLoopAlive(() => new Promise<void>((resolve) => supervisor.start('one', resolve)));
  return supervisor;
}

it.runIf(ON_LINUX).each([undefined, false])(
  'reports the exit and the output of a server (preloads: %s)',
  async (preloads) => {
    const supervisor = await afterOneServer(preloads);
    expect(supervisor.hasEnded('one')).toBe(true);
    expect(supervisor.hasEnded('other')).toBe(false);
    expect(supervisor.outputOf('one')).toEqual([
      preloads === false ? '[]' : `[${supervisor.folder}/preloaded0.so]`,
    ]);
  },
);

it.runIf(ON_LINUX)('refuses a server that has written or started without its libraries', async () => {
  const supervisor = await afterOneServer(false);
  vi.useFakeTimers();
  const isRefused = (name: string, startsAt: number, loadsAt: number) => {
    const machine = { isLoaded: false };
    setTimeout(() => (machine.isLoaded = true), loadsAt);
    const started = new Promise((resolve) => setTimeout(resolve, startsAt));
    return supervisor.expectPreloaded(name, machine, started).then(
      () => false,
      ({ message }: Error) => message.includes('has not loaded'),
    );
  };
  const results = Promise.all([
    isRefused('one', 500, 0),
    isRefused('one', 500, 400),
    isRefused('one', 0, 400),
    isRefused('silent', 500, 400),
    isRefused('silent', 0, 400),
  ]);
  await vi.advanceTimersByTimeAsync(500);
  expect(await results).toEqual([false, true, false, false, true]);
  expect(vi.getTimerCount()).toBe(0);
});

it.runIf(ON_LINUX)('ends every server at once if its shell has failed', async () => {
  const [supervisor, ended] = [await afterOneServer(false), vi.fn()];
  supervisor.start('before', ended);
  expect(ended).not.toHaveBeenCalled();
  (Reflect.get(supervisor, 'shell') as ChildProcess).emit('error', new Error('no shell'));
  supervisor.start('after', ended);
  expect(ended).toHaveBeenCalledTimes(2);
  expect(supervisor.hasEnded('after')).toBe(true);
  expect(supervisor.outputOf('after')).toEqual(['no shell']);
});
