import { run } from '../../../sim/index.ts';
import type { RunResult } from '../../../sim/index.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { prepare } from '../../system/prepare.ts';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';

/** Runs a scenario's text with a seed, and returns the result. */
export function runScenarioText(file: string, text: string, seed: number): RunResult {
  const parsed = parseScenario(file, text, VOCABULARY);
  if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));
  return run(prepare(generateRun(parsed.scenario, seed)));
}
