import { fileURLToPath } from 'node:url';
import type { Scenario } from '../../../scenarios/input/file/scenario.ts';
import { withBug } from '../../../scenarios/mutants/testing/with-bug.ts';
import { violatedProperty } from './violated-property.ts';

/** Where a known bug is searched for. */
export interface BugSearch {
  readonly scenario: Scenario;
  /** The search runs the seeds from 1 to this one. */
  readonly lastSeed: number;
  /** The ids of the properties whose violation counts. Default: all of the scenario's. */
  readonly properties?: readonly string[];
}

const ENTRY = {
  contents: `export { violatedProperty } from './violated-property.ts';`,
  resolveDir: fileURLToPath(new URL('.', import.meta.url)),
};

/**
 * Returns the first seed that finds a known bug, or null. Unlike the command `mutants`, it starts no process, and runs no
 * further seeds.
 *
 * @throws {Error} if that seed also fails without the bug, so that it proves nothing
 */
export async function firstFailingSeed(bug: string, search: BugSearch): Promise<number | null> {
  const { scenario, lastSeed, properties } = search;
  const patched = (await withBug(bug, ENTRY)) as { readonly violatedProperty: typeof violatedProperty };
  for (let seed = 1; seed <= lastSeed; seed += 1) {
    const violated = patched.violatedProperty(scenario, seed, properties);
    // `no-crash` is always checked, but its violation says nothing about the selected properties.
    if (violated === null || properties?.includes(violated) === false) continue;
    const anyway = violatedProperty(scenario, seed, [violated]);
    if (anyway !== null) throw new Error(`seed ${seed} of ${scenario.name} violates ${anyway} without a bug`);
    return seed;
  }
  return null;
}
