import { isMainThread, workerData } from 'node:worker_threads';
import { useNeutralLocale } from '../programs/os/locale/neutral-locale.ts';
import { command } from './command.ts';
import type { ThreadSetup } from './campaign/workers/thread-worker.ts';
import { threadWorker } from './campaign/workers/thread-worker.ts';
import { checkThread } from './check/search/check-threads.ts';
import type { CheckThreadSetup } from './check/search/check-threads.ts';
import { searchThread } from './explore/search-threads.ts';
import type { SearchThreadSetup } from './explore/search-pool.ts';
import { processHost } from './process-host.ts';
import { endWithoutLeftovers } from './leftovers.ts';
import { createBackend } from './create-backend.ts';

// A system is the same wherever it is loaded, and so is what its properties say.
useNeutralLocale();
const machine = processHost(import.meta.url);
const bench = createBackend(machine);
if (isMainThread) {
  process.exitCode = await command(process.argv.slice(2), machine, bench);
  endWithoutLeftovers();
}

type Setup = ThreadSetup | SearchThreadSetup | CheckThreadSetup;

function thread(setup: Setup): unknown {
  if ('check' in setup) return checkThread(setup, machine);
  return 'search' in setup ? searchThread(setup, bench) : threadWorker(setup, machine, bench);
}

/** What a thread of a campaign, a search or a check does; nothing in the command itself. */
export default isMainThread ? null : thread(workerData as Setup);
