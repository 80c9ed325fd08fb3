import { isMainThread, workerData } from 'node:worker_threads';
import { useNeutralLocale } from '../platform/locale/neutral-locale.ts';
import { CAMPAIGN_JOB } from '../runner/campaign/workers/campaign-threads.ts';
import { COMPARISON_JOB } from '../runner/comparison/comparison-pool.ts';
import { createBackend } from '../runner/create-backend.ts';
import { SEARCH_JOB } from '../runner/explore/search-threads.ts';
import { SHRINK_JOB } from '../runner/shrink/shrink-threads.ts';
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
const backend = createBackend(host);
if (isMainThread) {
  for (const stream of [process.stdout, process.stderr]) maskStream(stream);
  process.exitCode = await command(process.argv.slice(2), host, backend, EXTENSIONS);
  endWithoutLeftovers();
}

/** Loads the jobs among which a worker thread finds the one with this name. */
async function loadJobs(name: string): Promise<readonly ThreadJob<never, never, unknown>[]> {
  const [load] = EXTENSIONS.flatMap(({ threadJobs }) => threadJobs?.[name] ?? []);
  if (load !== undefined) return [await load()];
  if (name === 'first statement')
    return [(await import('../runner/debug/first-statement.ts')).FIRST_STATEMENT_JOB];
  return [CAMPAIGN_JOB, COMPARISON_JOB, SHRINK_JOB, SEARCH_JOB];
}

const thread = isMainThread ? null : (workerData as ThreadData);

/** The function that runs each task in a worker thread; null in the main thread. */
export default thread && serveTasks(thread, await loadJobs(thread.job), { host, backend });
