import type { Seed } from '../../reports/index.ts';
import { SearchWorker } from '../../sim/index.ts';
import type { SearchSetup, SearchTask, SearchTaskResponse } from '../../sim/index.ts';
import type { ScenarioChanges } from '../backend/simulation-backend.ts';
import { CommandError } from '../host/command-error.ts';
import type { ThreadJob } from '../threads/thread-pool.ts';

/** Identifies the scenario that is searched, as plain data for a thread. */
export interface SearchedScenario {
  readonly scenario: string;
  readonly changes: ScenarioChanges;
  readonly mutant: string | null;
  readonly seed: Seed;
  /** The digest of the scenario at the start of the search. */
  readonly digest: string;
}

/** Runs the tasks of an exhaustive search in a worker thread. */
export const SEARCH_JOB: ThreadJob<
  { searched: SearchedScenario; search: SearchSetup },
  SearchTask,
  SearchTaskResponse
> = {
  name: 'search',
  async start({ searched: { scenario, changes, mutant, seed, digest }, search }, { backend }) {
    const opened = (await backend.backendFor(scenario, mutant)).open(scenario, changes);
    if (opened.digest !== digest)
      throw new CommandError('system', `${scenario} was changed during the search`);
    const searchable = opened.searchable(seed);
    const worker = new SearchWorker(searchable.subject, search);
    return (task) => searchable.guarded(() => worker.answer(task));
  },
};
