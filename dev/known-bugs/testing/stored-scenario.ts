import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { propertiesOf, readMutants } from '../../../runner/backend/mutant-catalogue.ts';
import type { Mutant } from '../../../runner/backend/mutant-catalogue.ts';
import { parseScenario } from '../../../scenarios/input/file/parse-scenario.ts';
import { FAMILIES } from '../../../scenarios/mutants/families.ts';
import { withBug } from '../../../scenarios/mutants/testing/with-bug.ts';
import { VOCABULARY } from '../../../scenarios/system/known-properties.ts';
import type { shrunkFailures } from './shrunk-failure.ts';
import { violatedProperty } from './violated-property.ts';

/** The known bugs of the cluster. */
export const BUGS = readMutants(join(import.meta.dirname, '../../../scenarios/mutants'), FAMILIES);

/** The folder with one shrunk scenario for each known bug. */
export const STORED = join(import.meta.dirname, '../scenarios');

/** The functions that run the cluster with a known bug. */
export interface PatchedCluster {
  readonly violatedProperty: typeof violatedProperty;
  readonly shrunkFailures: typeof shrunkFailures;
}

const ENTRY = {
  contents: `export * from './violated-property.ts'; export * from './shrunk-failure.ts';`,
  resolveDir: import.meta.dirname,
};

/** Loads the cluster with a known bug, in this process. */
export async function clusterWith(bug: string): Promise<PatchedCluster> {
  return (await withBug(bug, ENTRY)) as PatchedCluster;
}

/** Returns the absolute path of a known bug's stored scenario. */
export function storedPath(bug: string): string {
  return join(STORED, `${bug}.yaml`);
}

/** Returns the text of a known bug's stored scenario, which is empty if it has none. */
export function storedText(bug: string): string {
  return existsSync(storedPath(bug)) ? readFileSync(storedPath(bug), 'utf8') : '';
}

/** Returns the values of `--scenario` and `--seeds` with which a known bug fails at once, and the property that it violates. */
export function storedFailure(bug: string): {
  readonly scenario: string;
  readonly seeds: string;
  readonly property: string;
} {
  const { seed, properties } = parse(readFileSync(storedPath(bug), 'utf8')) as {
    seed: number;
    properties: [string];
  };
  return { scenario: storedPath(bug), seeds: `${seed}..${seed}`, property: properties[0] };
}

/** Returns why a scenario's text does not show a known bug, or null if it fails with the bug and passes without it. */
export function whyStale(bug: Mutant, patched: PatchedCluster, text: string): string | null {
  const parsed = parseScenario(`${bug.id}.yaml`, text, VOCABULARY);
  if (!parsed.ok || parsed.scenario.seed === undefined) return 'it is missing, invalid or has no seed';
  const { scenario } = parsed;
  const violated = patched.violatedProperty(scenario, parsed.scenario.seed);
  if (violated === null) return 'it passes with the bug';
  if (propertiesOf(bug)?.includes(violated) === false) return `the bug does not name ${violated}`;
  const anyway = violatedProperty(scenario, parsed.scenario.seed);
  return anyway === null ? null : `it violates ${anyway} without the bug`;
}
