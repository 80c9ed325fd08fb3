import { run } from '../../../sim/index.ts';
import type { RunResult } from '../../../sim/index.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { prepareWithoutConformance } from '../../testing/without-conformance.ts';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';

/** Runs a scenario's text with a seed, and returns the result. With `prepare`, conformance is checked too. */
export function runScenarioText(
  file: string,
  text: string,
  seed: number,
  prepareRun = prepareWithoutConformance,
): RunResult {
  const parsed = parseScenario(file, text, VOCABULARY);
  if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));
  return run(prepareRun(generateRun(parsed.scenario, seed)));
}
