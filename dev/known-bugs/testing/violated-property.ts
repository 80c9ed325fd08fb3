import type { Scenario } from '../../../scenarios/input/file/scenario.ts';
import { generateRun } from '../../../scenarios/runs/generate/generate-run.ts';
import { prepare } from '../../../scenarios/system/prepare.ts';
import { run } from '../../../sim/index.ts';
import type { RunResult } from '../../../sim/index.ts';

/** Runs a seed. `properties` replaces the scenario's selection. */
export function runSeed(
  scenario: Scenario,
  seed: number | string,
  properties?: readonly string[],
): RunResult {
  return run(prepare(generateRun(scenario, seed), properties));
}

/** Runs a seed, and returns the id of the property that it violates. */
export function violatedProperty(
  scenario: Scenario,
  seed: number | string,
  properties?: readonly string[],
): string | null {
  return runSeed(scenario, seed, properties).violation?.property ?? null;
}
