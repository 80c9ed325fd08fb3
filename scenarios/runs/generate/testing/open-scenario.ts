import { scenarioText } from '../../../testing/scenario-files.ts';
import { VOCABULARY } from '../../../system/known-properties.ts';
import { parseScenario } from '../../../input/file/parse-scenario.ts';
import { describeProblem } from '../../../../sim/format/yaml/problem.ts';
import type { Scenario } from '../../../input/file/scenario.ts';

/** Parses one of the built-in scenarios. */
export function openScenario(name: string): Scenario {
  const parsed = parseScenario(`${name}.yaml`, scenarioText(name), VOCABULARY);
  if (parsed.ok) return parsed.scenario;
  throw new Error(parsed.problems.map(describeProblem).join('\n'));
}
