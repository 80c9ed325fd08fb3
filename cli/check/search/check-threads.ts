import { loadCode } from '../../../programs/runtime/load-programs.ts';
import { deserializeError, serializeError } from '../../campaign/workers/serialized-error.ts';
import type { SerializedError } from '../../campaign/workers/serialized-error.ts';
import { asCommandError } from '../../campaign/workers/worker-tasks.ts';
import { CommandError, messageOf } from '../../command-error.ts';
import type { Host } from '../../host.ts';
import { loadSystem } from '../../system/load-system.ts';
import type { LoadedSystem } from '../../system/loaded-system.ts';
import { CheckWorker } from './check-worker.ts';
import type { CheckTask, CheckWorkers, TaskAnswer, Tasks } from './tasks.ts';

/** What a thread of a check is started with. */
export interface CheckThreadSetup {
  /** The path of the system's module. */
  readonly check: string;
  /** Not 0 once the tasks are to be abandoned. */
  readonly stop: Int32Array;
}

type ThreadAnswer = TaskAnswer | { readonly fault: SerializedError };

/** Loads a system without the run that adapts seeds to its programs, which a check does not need. */
export function loadChecked(path: string, host: Host): Promise<LoadedSystem> {
  return loadSystem(path, host.directory, null, undefined, loadCode);
}

/** A worker in this thread. */
export function localWorker(loaded: LoadedSystem, host: Host): CheckWorkers {
  let isStopped = false;
  const worker = new CheckWorker(loaded, host, () => isStopped);
  return {
    size: 1,
    run: <K extends keyof Tasks>(task: CheckTask<K>) =>
      worker.run(task as CheckTask) as Promise<TaskAnswer<K>>,
    stop() {
      isStopped = true;
    },
    close: () => Promise.resolve(worker.close()),
  };
}

/** Workers in threads. `program`: the path of this program, whose default export is called with each task. */
export async function checkThreads(size: number, system: string, program: string): Promise<CheckWorkers> {
  const { Piscina } = await import('piscina');
  const stop = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const workerData: CheckThreadSetup = { check: system, stop };
  const pool = new Piscina<unknown, ThreadAnswer>({
    ...{ filename: program, minThreads: size, maxThreads: size, workerData, recordTiming: false },
    // A thread keeps real servers between its tasks, so its event loop must go on.
    atomics: 'disabled',
  });
  // The caller of a task gets the error that ended its thread.
  pool.on('error', () => undefined);
  return {
    size,
    async run<K extends keyof Tasks>(task: CheckTask<K>) {
      const answer = await pool.run(task).catch((error: unknown) => {
        const message = `internal error in Lockstep: a thread of the check exited: ${messageOf(error)}`;
        throw new CommandError('internal', message, { cause: error });
      });
      if ('fault' in answer) throw deserializeError(answer.fault);
      return answer as TaskAnswer<K>;
    },
    stop: () => void Atomics.store(stop, 0, 1),
    close: () => pool.destroy(),
  };
}

/** Does the tasks of a check in a worker thread. */
export function checkThread(
  { check, stop }: CheckThreadSetup,
  host: Host,
): (task: CheckTask) => Promise<ThreadAnswer> {
  let worker: Promise<CheckWorker> | undefined;
  return async (task) => {
    try {
      worker ??= loadChecked(check, host).then(
        (loaded) => new CheckWorker(loaded, host, () => Atomics.load(stop, 0) !== 0),
      );
      return await (await worker).run(task);
    } catch (error) {
      return { fault: serializeError(asCommandError(error)) };
    }
  };
}
