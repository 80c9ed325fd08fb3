import type { Seed } from '../../reports/index.ts';
import type { SearchSetup, SearchTask, TaskAnswer } from '../../sim/index.ts';
import type { ScenarioChanges } from '../simulation-backend.ts';

/** What is searched: plain data, which a thread can be given. */
export interface SearchedScenario {
  readonly scenario: string;
  readonly changes: ScenarioChanges;
  readonly mutant: string | null;
  readonly seed: Seed;
  /** Of what the scenario said when the search began. */
  readonly digest: string;
}

/** What a thread of a search is started with. */
export interface SearchThreadSetup {
  readonly searched: SearchedScenario;
  readonly search: SearchSetup;
  readonly received: ReadonlyMap<string, Uint8Array>;
}

/** Threads that do the tasks of a search. */
export interface SearchThreads {
  /** @throws {CommandError} */
  answer(task: SearchTask): Promise<TaskAnswer>;
  close(): Promise<void>;
}
