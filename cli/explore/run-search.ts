import type { SearchEnding, SearchReport } from '../../reports/index.ts';
import { OrderSearch, SearchWorker } from '../../sim/index.ts';
import type { SearchCourse, SearchProgress, SearchSetup, SearchTask, TaskAnswer } from '../../sim/index.ts';
import type { Host } from '../host.ts';
import type { Interrupt } from '../interrupt.ts';
import { sharedOut } from './search-memory.ts';
import type { SearchThreads, SearchedScenario } from './search-pool.ts';
import type { Searchable } from '../simulation-backend.ts';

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
  readonly onProgress: (progress: SearchProgress, elapsedMs: number) => void;
}

/** Many searches are over before threads would have started. */
const ALONE_MS = 1_000;

/** Searches until there is an answer, or the time is over. */
export async function runSearch(
  { bounds, reduces, strategy, depth, forMs, memoryBytes, jobs }: SearchOptions,
  { searchable, searched, host, interrupt, onProgress }: SearchParts,
): Promise<
  Pick<SearchReport, 'progress' | 'reached' | 'ending' | 'realMs' | 'threads' | 'lacksMemoryForThreads'>
> {
  const start = host.clock();
  const wanted = host.startSearch === undefined ? 1 : (jobs ?? host.processors);
  const { threads, ...shares } = sharedOut(memoryBytes, wanted);
  const setup: SearchSetup = { bounds, reduces, seed: searched.seed, ...shares };
  const { subject } = searchable;
  const search = new OrderSearch(subject, setup, {
    strategy,
    depth,
    shortened: (order) => searchable.shortened(order),
  });
  let worker: SearchWorker | null = null;
  let pool: SearchThreads | undefined;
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
        if (wantsThreads()) {
          pool = await host.startSearch?.(threads, { searched, search: setup });
          worker = null;
        }
        if (pool !== undefined)
          for (let next = Math.max(at, asked.length); next < round.length; next += 1)
            asked[next] = unobserved(pool.answer(round[next] ?? task));
        const goesOn = search.take(task, await (asked[at] ?? here(task)));
        onProgress(search.progress, host.clock() - start);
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
