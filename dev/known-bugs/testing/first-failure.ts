import type { Scenario } from '../../../scenarios/input/file/scenario.ts';
import { openScenario } from '../../../scenarios/runs/generate/testing/open-scenario.ts';
import type { PatchedCluster } from './stored-scenario.ts';
import { violatedProperty } from './violated-property.ts';

/** Where a known bug is searched for. */
export interface BugSearch {
  readonly scenario: Scenario;
  /** The search runs the seeds from 1 to this one. */
  readonly lastSeed: number;
  /** The ids of the properties whose violation counts. Default: all of the scenario's. */
  readonly properties?: readonly string[] | undefined;
}

/** Opens the scenario that a known bug names: a built-in one, or a regression by its path. */
export function scenarioNamed(name: string): Scenario {
  return openScenario(name.replace(/^\.\/scenarios\/(.+)\.yaml$/, '$1'));
}

/**
 * Yields the seeds that find a known bug, each with the property that it violates. Unlike the command `mutants`, it
 * starts no process, and runs no further seeds than its caller takes.
 *
 * @throws {Error} if such a seed also fails without the bug, so that it proves nothing
 */
export function* failingSeeds(
  patched: PatchedCluster,
  { scenario, lastSeed, properties }: BugSearch,
): Generator<{ readonly seed: number; readonly property: string }, undefined> {
  for (let seed = 1; seed <= lastSeed; seed += 1) {
    const property = patched.violatedProperty(scenario, seed, properties);
    // `no-crash` is always checked, but its violation says nothing about the selected properties.
    if (property === null || properties?.includes(property) === false) continue;
    const anyway = violatedProperty(scenario, seed, [property]);
    if (anyway !== null) throw new Error(`seed ${seed} of ${scenario.name} violates ${anyway} without a bug`);
    yield { seed, property };
  }
}
