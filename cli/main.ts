import { isMainThread, workerData } from 'node:worker_threads';
import { useNeutralLocale } from '../platform/locale/neutral-locale.ts';
import type { SimulationBackend } from '../runner/backend/simulation-backend.ts';
import { serveTasks } from '../runner/threads/thread-pool.ts';
import type { ThreadData, ThreadJob } from '../runner/threads/thread-pool.ts';
import { command } from './command.ts';
import { endWithoutLeftovers } from './leftovers.ts';
import { processHost } from './process-host.ts';
import { EXTENSIONS } from './extension-list.ts';
import { maskStream } from './output/masked-streams.ts';

// A system and the texts of its properties must not depend on the machine's locale.
useNeutralLocale();
const host = processHost(import.meta.url);
let backend: SimulationBackend | undefined;
const loadBackend = async (): Promise<SimulationBackend> =>
  (backend ??= (await import('../runner/create-backend.ts')).createBackend(host));
if (isMainThread) {
  for (const stream of [process.stdout, process.stderr]) maskStream(stream);
  process.exitCode = await command(process.argv.slice(2), host, loadBackend, EXTENSIONS);
  endWithoutLeftovers();
}

/** Loads the jobs among which a worker thread finds the one with this name. */
async function loadJobs(name: string): Promise<readonly ThreadJob<never, never, unknown>[]> {
  const [load] = EXTENSIONS.flatMap(({ threadJobs }) => threadJobs?.[name] ?? []);
  if (load !== undefined) return [await load()];
  if (name === 'first statement')
    return [(await import('../runner/debug/first-statement.ts')).FIRST_STATEMENT_JOB];
  return [
    (await import('../runner/campaign/workers/campaign-threads.ts')).CAMPAIGN_JOB,
    (await import('../runner/comparison/comparison-pool.ts')).COMPARISON_JOB,
    (await import('../runner/shrink/shrink-threads.ts')).SHRINK_JOB,
    (await import('../runner/explore/search-threads.ts')).SEARCH_JOB,
  ];
}

const thread = isMainThread ? null : (workerData as ThreadData);

/** The function that runs each task in a worker thread; null in the main thread. */
export default thread &&
  serveTasks(thread, await loadJobs(thread.job), { host, backend: await loadBackend() });
