import { existsSync, readdirSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { joinPath } from '../../reports/paths.ts';
import type { ChangeRequest } from '../backend/run-request.ts';
import type { SimulationBackend } from '../backend/simulation-backend.ts';
import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import { isScenarioPath } from '../files/inputs.ts';
import { KEPT_BESIDE_SYSTEM } from '../keep/keep-scenario.ts';

/** A run that may test a change. */
export interface CandidateRun {
  /** Identifies it in the map of what runs reach. */
  readonly name: string;
  readonly scenario: string;
  /** Absent for a stored scenario, which runs with its own seed, or else with 1. */
  readonly seed?: number;
}

/** The number of stored scenarios between two seeds, which cost about as much as those. */
const STORED_PER_SEED = 6;

/** Returns the seeds of the requested scenario, and the stored scenarios of its system, alternating. */
export function candidateRuns(
  { scenario, from, to }: ChangeRequest,
  backend: SimulationBackend,
  isBuiltIn: boolean,
  directory: string,
): readonly CandidateRun[] {
  const folders = isBuiltIn
    ? DEFAULT_SYSTEM.storedFolders
    : [joinPath(dirname(scenario), KEPT_BESIDE_SYSTEM)];
  const files = folders
    .filter((folder) => existsSync(resolve(directory, folder)))
    .flatMap((folder) =>
      readdirSync(resolve(directory, folder))
        .sort()
        .map((name) => joinPath(folder, name)),
    )
    .filter((path) => /\.ya?ml$/.test(path));
  const named = backend
    .scenarios()
    .map(({ id }) => id)
    .filter((id) => isScenarioPath(id) || !id.startsWith('stress-'));
  const stored = [...new Set([...files, ...named])]
    .filter((each) => each !== scenario)
    .map((each) => ({ name: each, scenario: each }));
  const seeds = Array.from({ length: to - from + 1 }, (_, at) => ({
    name: `${scenario} ${from + at}`,
    scenario,
    seed: from + at,
  }));
  return [
    ...seeds.flatMap((seed, at) => [...stored.slice(at * STORED_PER_SEED, (at + 1) * STORED_PER_SEED), seed]),
    ...stored.slice(seeds.length * STORED_PER_SEED),
  ];
}
