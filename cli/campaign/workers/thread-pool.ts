import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import { CommandError, messageOf } from '../../command-error.ts';
import { allReceived } from '../../input/input-pipe.ts';
import type { CampaignSetup, ThreadPool } from './worker-pool.ts';
import { deserializeError } from './serialized-error.ts';
import type { ThreadAnswer, ThreadTask, ThreadSetup } from './thread-worker.ts';

/** How long a thread may take to stop: it checks every few milliseconds, unless a step never returns. */
const TIMEOUT_MS = 5_000;

/**
 * A pool of worker threads. Each loads this very program, so that it has the same code and the same known bug.
 *
 * @param program path of the program; its default export is called with each task
 */
export async function threadPool(
  threads: number,
  setup: CampaignSetup,
  program: string,
): Promise<ThreadPool> {
  // V8 collects the young of one thread with the help of others. Where each processor has its own thread already, helpers
  // only stand in its way.
  if (threads >= availableParallelism()) setFlagsFromString('--no-parallel-scavenge');
  // Loaded only where it is needed.
  const { Piscina } = await import('piscina');
  const stop = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const workerData: ThreadSetup = { setup, stop, received: allReceived() };
  const pool = new Piscina<ThreadTask, ThreadAnswer>({
    filename: program,
    minThreads: threads,
    maxThreads: threads,
    workerData,
    recordTiming: false,
  });
  // The caller of a task gets the error that ended its thread; an error without a task ends the next task as well.
  pool.on('error', () => undefined);
  let timeout: NodeJS.Timeout | undefined;
  const stopped = (): boolean => Atomics.load(stop, 0) !== 0;

  /** A thread that ends, out of memory or because of an uncaught error, fails its task. */
  async function ask(task: ThreadTask, what: string): Promise<ThreadAnswer> {
    try {
      return await pool.run(task);
    } catch (error) {
      const fault = stopped()
        ? new CommandError('interrupted', `interrupted during ${what}`)
        : new CommandError(
            'internal',
            `internal error in Lockstep: a thread exited during ${what}: ${messageOf(error)}`,
            { cause: error },
          );
      throw fault;
    }
  }

  return {
    size: threads,
    async runs(range) {
      const { from, to } = range;
      try {
        const what = from === to ? `seed ${from}` : `seeds ${from}..${to}`;
        const { runs, fault } = await ask({ kind: 'runs', range }, `${what} of ${setup.scenario}`);
        return { runs, fault: fault === null ? null : deserializeError(fault) };
      } catch (error) {
        if (error instanceof CommandError) return { runs: [], fault: error };
        throw error;
      }
    },
    async files(run) {
      const what = `the report of seed ${run.seed} of ${setup.scenario}`;
      const { files, fault } = await ask({ kind: 'files', run }, what);
      if (fault !== null) throw deserializeError(fault);
      return files ?? {};
    },
    async part(range) {
      const what = `seeds ${range.from}..${range.to} of ${setup.scenario}`;
      const { part, fault } = await ask({ kind: 'part', range }, what);
      if (fault !== null) throw deserializeError(fault);
      if (part === undefined) throw new Error('neither a part nor a fault');
      return part;
    },
    async smallest(failure) {
      const what = `shrinking seed ${failure.seed} of ${setup.scenario}`;
      const { smallest, fault } = await ask({ kind: 'smallest', failure }, what);
      if (fault !== null) throw deserializeError(fault);
      return smallest ?? null;
    },
    stop() {
      Atomics.store(stop, 0, 1);
      timeout ??= setTimeout(() => void pool.destroy(), TIMEOUT_MS);
    },
    async close() {
      clearTimeout(timeout);
      await pool.destroy();
    },
  };
}
