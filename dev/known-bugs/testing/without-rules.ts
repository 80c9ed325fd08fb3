import type { Scenario } from '../../../scenarios/input/file/scenario.ts';
import { generateRun } from '../../../scenarios/runs/generate/generate-run.ts';
import { prepareWithoutConformance } from '../../../scenarios/testing/without-conformance.ts';
import { run } from '../../../sim/index.ts';
import type { RunResult } from '../../../sim/index.ts';

/** Runs a seed with every property of its scenario but the conformance rules. */
export function withoutRules(scenario: Scenario, seed: number): RunResult {
  return run(prepareWithoutConformance(generateRun(scenario, seed)));
}
