import { loadCode } from '../../programs/api/simulation.ts';
import type { Host, StartThreads } from '../../../runner/host/host.ts';
import { loadSystem } from '../../../runner/system/load-system.ts';
import type { LoadedSystem } from '../../../runner/backend/loaded-system.ts';
import { startThreadPool } from '../../../runner/threads/thread-pool.ts';
import type { ThreadJob } from '../../../runner/threads/thread-pool.ts';
import { CheckWorker } from './check-worker.ts';
import type { CheckTask, CheckWorkers, TaskResponse, Tasks } from './tasks.ts';

/**
 * Loads a system for a check. It skips the trial run that adapts fault plans to the programs, because a check
 * generates none.
 */
export function loadChecked(path: string, host: Host): Promise<LoadedSystem> {
  return loadSystem(path, host.directory, null, undefined, loadCode);
}

/** Creates a single worker that runs in the current thread. */
export function localWorker(loaded: LoadedSystem, host: Host): CheckWorkers {
  let isStopped = false;
  const worker = new CheckWorker(loaded, host, () => isStopped);
  return {
    size: 1,
    run: <K extends keyof Tasks>(task: CheckTask<K>) =>
      worker.run(task as CheckTask) as Promise<TaskResponse<K>>,
    stop() {
      isStopped = true;
    },
    close: () => Promise.resolve(worker.close()),
  };
}

/** Runs the tasks of a check in a worker thread. Its setup is the path of the system's module. */
export const CHECK_JOB: ThreadJob<string, CheckTask, TaskResponse> = {
  name: 'check',
  async start(system, { host, isStopped }) {
    const worker = new CheckWorker(await loadChecked(system, host), host, isStopped);
    return (task) => worker.run(task);
  },
};

/** Starts `size` workers, each in a thread of its own. */
export async function checkThreads(
  size: number,
  system: string,
  startThreads: StartThreads,
): Promise<CheckWorkers> {
  // A thread keeps real servers between its tasks.
  const pool = await startThreadPool(startThreads, CHECK_JOB, system, { size, keepsEventLoop: true });
  return {
    size,
    run: <K extends keyof Tasks>(task: CheckTask<K>) =>
      pool.run(task as CheckTask, 'the check') as Promise<TaskResponse<K>>,
    stop: () => pool.stop(),
    close: () => pool.close(),
  };
}
