import { expect, it } from 'vitest';
import { SECOND, run } from '../../sim/index.ts';
import { parseScenario } from '../file/parse-scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import { DOCUMENTED_SCENARIO, documentedRuns } from './documented-runs.ts';
import { VOCABULARY } from './known-properties.ts';
import { prepare } from './prepare.ts';

function parsed(text: string) {
  const result = parseScenario('documented.yaml', text, VOCABULARY);
  if (!result.ok) expect.unreachable(JSON.stringify(result.problems));
  return result.scenario;
}

it('the scenario file of a plan has the run of that plan', () => {
  const runs = documentedRuns(parsed(DOCUMENTED_SCENARIO), 4);
  const plan = {
    faults: [{ at: 2 * SECOND, fault: { kind: 'crash', node: 'ctrl1', for: SECOND } as const }],
    requests: [{ at: SECOND, node: runs.operator, body: { kind: 'join', node: 'ctrl5', via: 'ctrl2' } }],
  };
  const firstSeconds = { span: { chaos: 6 * SECOND, recovery: 0 }, families: [], properties: [] };

  const scenario = parsed(runs.fileOf(7, plan, 'no-crash'));
  const fromFile = prepare(generateRun(scenario, scenario.seed ?? 0));
  const direct = runs.specOf(7, plan);

  expect({ plan: fromFile.plan, span: fromFile.span }).toEqual({ plan: direct.plan, span: direct.span });
  const early = {
    ...direct.plan,
    faults: direct.plan.faults.slice(0, 2),
    requests: direct.plan.requests.filter(({ at }) => at < 6 * SECOND),
  };
  expect(run({ ...fromFile, ...firstSeconds, plan: early }).hash).toBe(
    run({ ...direct, ...firstSeconds, plan: early }).hash,
  );
});
