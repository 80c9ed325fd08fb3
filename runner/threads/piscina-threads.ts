import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import { withInheritedInspector } from '../../platform/debugger.ts';
import { abortIfOutOfMemory } from '../../platform/watchdog/aborts.ts';
import type { StartThreads } from '../host/host.ts';

/** Starts worker threads with Piscina. `program` is the path of the module whose default export runs each task. */
export function piscinaThreads(program: string): StartThreads {
  return async ({ size, data, tasksPerThread = 1, keepsEventLoop = false }) => {
    // V8's helper threads for garbage collection only compete with the workers when every processor already has one.
    if (size >= availableParallelism()) setFlagsFromString('--no-parallel-scavenge');
    const { Piscina } = await import('piscina');
    const pool = withInheritedInspector(
      () =>
        new Piscina<unknown, unknown>({
          filename: program,
          minThreads: size,
          maxThreads: size,
          workerData: data,
          recordTiming: false,
          concurrentTasksPerWorker: tasksPerThread,
          ...(keepsEventLoop && { atomics: 'disabled' }),
        }),
    );
    // The caller of a task gets the error that ended its thread. An error between tasks ends the next task as well.
    pool.on('error', () => undefined);
    const run = (task: unknown): Promise<unknown> =>
      pool.run(task).catch((error: Error) => {
        abortIfOutOfMemory(error);
        throw error;
      });
    return { run, destroy: () => pool.destroy() };
  };
}
