import type { SearchEnding, SearchReport } from '../../reports/index.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import { OrderSearch, SearchWorker } from '../../sim/index.ts';
import type { SearchParameters, SearchSetup, SearchTask, SearchTaskResponse } from '../../sim/index.ts';
import type { SearchableSystem } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { Meter, SearchState } from '../host/progress.ts';
import { startThreadPool } from '../threads/thread-pool.ts';
import type { ThreadPool } from '../threads/thread-pool.ts';
import { divideMemory } from './search-memory.ts';
import { SEARCH_JOB } from './search-threads.ts';
import type { SearchedScenario } from './search-threads.ts';

/** The options of a search of every order: its bounds, strategy and resource limits. */
export interface SearchOptions
  extends Pick<SearchSetup, 'bounds' | 'reduces'>, Omit<SearchParameters, 'shortened'> {
  readonly forMs: number;
  readonly memoryBytes: number;
  /** The number of threads, or null for one per processor. */
  readonly jobs: number | null;
}

/** The system under search, and the host services that the search uses. */
interface SearchParts {
  readonly searchable: SearchableSystem;
  readonly searched: SearchedScenario;
  readonly host: Host;
  readonly interrupt: Pick<Interrupt, 'pressed'>;
  readonly meter: Meter<SearchState>;
}

/**
 * The search runs without threads for this long, because many searches finish before threads would have
 * started.
 */
const ALONE_MS = 1_000;

/** Searches until it finds a violation, completes, or reaches its time limit. */
export async function runSearch(
  { bounds, reduces, strategy, depth, forMs, memoryBytes, jobs }: SearchOptions,
  { searchable, searched, host, interrupt, meter }: SearchParts,
): Promise<
  Pick<SearchReport, 'progress' | 'reached' | 'ending' | 'realMs' | 'threads' | 'lacksMemoryForThreads'>
> {
  const start = host.clock();
  const { startThreads } = host;
  const wanted = startThreads === null ? 1 : (jobs ?? host.processors);
  const { threads, ...shares } = divideMemory(memoryBytes, wanted);
  const setup: SearchSetup = { bounds, reduces, seed: searched.seed, ...shares };
  const { subject } = searchable;
  const search = new OrderSearch(subject, setup, {
    strategy,
    depth,
    shortened: (order) => searchable.minimize(order),
  });
  let worker: SearchWorker | null = null;
  let pool: ThreadPool<SearchTask, SearchTaskResponse> | undefined;
  const stopped = (): SearchEnding | null =>
    interrupt.pressed() ? 'interrupted' : host.clock() - start >= forMs ? 'time' : null;
  const wantsThreads = (): boolean => pool === undefined && threads > 0 && host.clock() - start >= ALONE_MS;
  const here = async (task: SearchTask): Promise<SearchTaskResponse> => {
    await host.yieldNow();
    const own = (worker ??= new SearchWorker(subject, setup));
    return searchable.guarded(() => own.answer(task));
  };
  let ending: SearchEnding | null = null;
  try {
    for (let round = search.round(); round.length > 0 && ending === null; round = search.round()) {
      const pending: Promise<SearchTaskResponse>[] = [];
      for (const [at, task] of round.entries()) {
        if (startThreads !== null && wantsThreads()) {
          // With two tasks for each thread, the next one is waiting while the main thread adds states.
          const options = { size: threads, tasksPerThread: 2 };
          pool = await startThreadPool(startThreads, SEARCH_JOB, { searched, search: setup }, options);
          worker = null;
        }
        // Send the rest of the round to the threads at once. Results are still taken in order, so the search
        // is deterministic.
        if (pool !== undefined)
          for (let next = Math.max(at, pending.length); next < round.length; next += 1)
            pending[next] = ignoreUnhandled(pool.run(round[next] ?? missing('task'), 'the search'));
        const shouldContinue = search.take(task, await (pending[at] ?? here(task)));
        meter.update({ ...search.progress, elapsedMs: host.clock() - start });
        ending = stopped();
        if (!shouldContinue || ending !== null) break;
      }
    }
  } finally {
    await pool?.close();
  }
  const { progress, reached } = search;
  const own = progress.found !== null ? 'violated' : progress.isComplete ? 'complete' : null;
  const realMs = host.clock() - start;
  return {
    progress,
    reached,
    ending: own ?? ending ?? 'depth',
    realMs,
    threads: pool === undefined ? 1 : threads,
    lacksMemoryForThreads: realMs > ALONE_MS && Math.max(1, threads) < wanted,
  };
}

/** Suppresses a promise's unhandled rejection, because the rest of a round may be abandoned. */
function ignoreUnhandled<R>(promise: Promise<R>): Promise<R> {
  promise.catch(() => undefined);
  return promise;
}
