import { SearchWorker } from '../../sim/index.ts';
import type { SearchTask, TaskAnswer } from '../../sim/index.ts';
import { deserializeError, serializeError } from '../campaign/workers/serialized-error.ts';
import type { SerializedError } from '../campaign/workers/serialized-error.ts';
import { asCommandError } from '../campaign/workers/worker-tasks.ts';
import { CommandError, messageOf } from '../command-error.ts';
import { allReceived, takeOver } from '../input/input-pipe.ts';
import { backendFor } from '../simulation-backend.ts';
import type { SimulationBackend } from '../simulation-backend.ts';
import type { SearchThreadSetup, SearchThreads } from './search-pool.ts';

type ThreadAnswer = TaskAnswer | { readonly fault: SerializedError };

/** @param program path of the program, whose default export is called with each task */
export async function searchThreads(
  threads: number,
  setup: Omit<SearchThreadSetup, 'received'>,
  program: string,
): Promise<SearchThreads> {
  const { Piscina } = await import('piscina');
  const workerData: SearchThreadSetup = { ...setup, received: allReceived() };
  const pool = new Piscina<SearchTask, ThreadAnswer>({
    ...{ filename: program, minThreads: threads, maxThreads: threads, workerData, recordTiming: false },
    // The next task is there when one is done, also while the main thread adds states.
    concurrentTasksPerWorker: 2,
  });
  // The caller of a task gets the error that ended its thread.
  pool.on('error', () => undefined);
  return {
    async answer(task) {
      const answer = await pool.run(task).catch((error: unknown) => {
        const message = `internal error in Lockstep: a thread of the search exited: ${messageOf(error)}`;
        throw new CommandError('internal', message, { cause: error });
      });
      if ('fault' in answer) throw deserializeError(answer.fault);
      return answer;
    },
    close: () => pool.destroy(),
  };
}

/** Does the tasks of a search in a worker thread. */
export function searchThread(
  { searched, search, received }: SearchThreadSetup,
  backend: SimulationBackend,
): (task: SearchTask) => Promise<ThreadAnswer> {
  takeOver(received);
  const opened = async (): Promise<(task: SearchTask) => TaskAnswer> => {
    const { scenario, changes, mutant, seed, digest } = searched;
    const open = (await backendFor(scenario, backend, mutant)).open(scenario, changes);
    const searchable = open.digest === digest ? open.searchable?.(seed) : undefined;
    if (searchable === undefined)
      throw new CommandError('system', `${scenario} was changed during the search`);
    const worker = new SearchWorker(searchable.subject, search);
    return (task) => searchable.guarded(() => worker.answer(task));
  };
  let answering: ReturnType<typeof opened> | undefined;
  return async (task) => {
    try {
      return (await (answering ??= opened()))(task);
    } catch (error) {
      return { fault: serializeError(asCommandError(error)) };
    }
  };
}
