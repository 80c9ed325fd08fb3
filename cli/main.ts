import { isMainThread, workerData } from 'node:worker_threads';
import { CHECK_JOB } from '../check/search/check-threads.ts';
import { useNeutralLocale } from '../programs/node/globals/neutral-locale.ts';
import { CAMPAIGN_JOB } from '../runner/campaign/workers/campaign-threads.ts';
import { createBackend } from '../runner/create-backend.ts';
import { SEARCH_JOB } from '../runner/explore/search-threads.ts';
import { SHRINK_JOB } from '../runner/shrink/shrink-threads.ts';
import { serveTasks } from '../runner/threads/thread-pool.ts';
import type { ThreadData } from '../runner/threads/thread-pool.ts';
import { command } from './command.ts';
import { endWithoutLeftovers } from './leftovers.ts';
import { processHost } from './process-host.ts';

// A system and the texts of its properties must not depend on the machine's locale.
useNeutralLocale();
const host = processHost(import.meta.url);
const backend = createBackend(host);
if (isMainThread) {
  process.exitCode = await command(process.argv.slice(2), host, backend);
  endWithoutLeftovers();
}

/** The function that runs each task in a worker thread; null in the main thread. */
export default isMainThread
  ? null
  : serveTasks(workerData as ThreadData, [CAMPAIGN_JOB, SHRINK_JOB, SEARCH_JOB, CHECK_JOB], {
      host,
      backend,
    });
