import type { SearchEnding, SearchReport } from '../../reports/index.ts';
import { OrderSearch, SearchWorker } from '../../sim/index.ts';
import type { SearchCourse, SearchSetup, SearchTask, TaskAnswer } from '../../sim/index.ts';
import type { Searchable } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { Meter, SearchState } from '../host/progress.ts';
import { startThreadPool } from '../threads/thread-pool.ts';
import type { ThreadPool } from '../threads/thread-pool.ts';
import { sharedOut } from './search-memory.ts';
import { SEARCH_JOB } from './search-threads.ts';
import type { SearchedScenario } from './search-threads.ts';

/** How a search is made. */
export interface SearchOptions
  extends Pick<SearchSetup, 'bounds' | 'reduces'>, Omit<SearchCourse, 'shortened'> {
  readonly forMs: number;
  readonly memoryBytes: number;
  /** Null: as many as there are processors. */
  readonly jobs: number | null;
}

/** What a search works with. */
interface SearchParts {
  readonly searchable: Searchable;
  readonly searched: SearchedScenario;
  readonly host: Host;
  readonly interrupt: Pick<Interrupt, 'pressed'>;
  readonly meter: Meter<SearchState>;
}

/** Many searches are over before threads would have started. */
const ALONE_MS = 1_000;

/** Searches until there is an answer, or the time is over. */
export async function runSearch(
  { bounds, reduces, strategy, depth, forMs, memoryBytes, jobs }: SearchOptions,
  { searchable, searched, host, interrupt, meter }: SearchParts,
): Promise<
  Pick<SearchReport, 'progress' | 'reached' | 'ending' | 'realMs' | 'threads' | 'lacksMemoryForThreads'>
> {
  const start = host.clock();
  const { startThreads } = host;
  const wanted = startThreads === null ? 1 : (jobs ?? host.processors);
  const { threads, ...shares } = sharedOut(memoryBytes, wanted);
  const setup: SearchSetup = { bounds, reduces, seed: searched.seed, ...shares };
  const { subject } = searchable;
  const search = new OrderSearch(subject, setup, {
    strategy,
    depth,
    shortened: (order) => searchable.shortened(order),
  });
  let worker: SearchWorker | null = null;
  let pool: ThreadPool<SearchTask, TaskAnswer> | undefined;
  const stopped = (): SearchEnding | null =>
    interrupt.pressed() ? 'interrupted' : host.clock() - start >= forMs ? 'time' : null;
  const wantsThreads = (): boolean => pool === undefined && threads > 0 && host.clock() - start >= ALONE_MS;
  const here = async (task: SearchTask): Promise<TaskAnswer> => {
    await host.yieldNow();
    const own = (worker ??= new SearchWorker(subject, setup));
    return searchable.guarded(() => own.answer(task));
  };
  let ending: SearchEnding | null = null;
  try {
    for (let round = search.round(); round.length > 0 && ending === null; round = search.round()) {
      const asked: Promise<TaskAnswer>[] = [];
      for (const [at, task] of round.entries()) {
        if (startThreads !== null && wantsThreads()) {
          // With two tasks for each thread, the next one is waiting while the main thread adds states.
          const options = { size: threads, tasksPerThread: 2 };
          pool = await startThreadPool(startThreads, SEARCH_JOB, { searched, search: setup }, options);
          worker = null;
        }
        if (pool !== undefined)
          for (let next = Math.max(at, asked.length); next < round.length; next += 1)
            asked[next] = unobserved(pool.run(round[next] ?? task, 'the search'));
        const goesOn = search.take(task, await (asked[at] ?? here(task)));
        meter.update({ ...search.progress, elapsedMs: host.clock() - start });
        ending = stopped();
        if (!goesOn || ending !== null) break;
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

/** The rest of a round may not be wanted, and then nothing waits for its errors. */
function unobserved<R>(promise: Promise<R>): Promise<R> {
  promise.catch(() => undefined);
  return promise;
}
