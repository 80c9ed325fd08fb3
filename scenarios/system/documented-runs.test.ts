import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { PEER, SECOND, run, streams } from '../../sim/index.ts';
import { parseScenario } from '../input/file/parse-scenario.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import { PLAIN_SCENARIO, documentedRuns } from './documented-runs.ts';
import { VOCABULARY } from './known-properties.ts';
import { prepare } from './prepare.ts';
import { drawFeatures } from '../runs/generate/features/draw-features.ts';

function parsed(text: string) {
  const result = parseScenario('documented.yaml', text, VOCABULARY);
  if (!result.ok) expect.unreachable(JSON.stringify(result.problems));
  return result.scenario;
}

const SCENARIOS = {
  standard: parsed(readFileSync(new URL('../chaos.yaml', import.meta.url), 'utf8')),
  plain: parsed(PLAIN_SCENARIO),
};

it('the scenario file of a plan has the run of that plan', () => {
  const runs = documentedRuns(SCENARIOS, 4);
  const plan = {
    faults: [{ at: 2 * SECOND, fault: { kind: 'crash', node: 'ctrl1', for: SECOND } as const }],
    requests: [{ at: SECOND, node: 'operator', body: { kind: 'join', node: 'ctrl5', via: 'ctrl2' } }],
  };
  const firstSeconds = { span: { chaos: 6 * SECOND, recovery: 0 }, families: [], properties: [] };

  const scenario = parsed(runs.fileOf({ seed: 7, plan }, 'no-crash'));
  const fromFile = prepare(generateRun(scenario, scenario.seed ?? 0));
  const direct = runs.specOf({ seed: 7, plan });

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

it.each([1, 2, 3, 4, 5])(
  'an input with the features of seed %i has the plan of that default seed',
  (seed) => {
    const usual = generateRun(SCENARIOS.standard, seed);
    const { names: features } = drawFeatures(SCENARIOS.standard, streams(seed), usual);
    const input = { seed, features, trials: true, plan: { faults: [], requests: [] } };

    const { plan, span } = documentedRuns(SCENARIOS).specOf(input);

    expect({ plan, span }).toEqual({ plan: usual.plan, span: usual.span });
  },
);

it('keeps to the given number of voters', () => {
  const runs = documentedRuns(SCENARIOS, 4);
  const voters = [1, 2, 3, 4, 5].map((seed) => {
    const file = runs.fileOf({ seed, features: [], plan: { faults: [], requests: [] } }, 'no-crash');
    return generateRun(parsed(file), seed).voters;
  });
  expect(voters).toEqual([4, 4, 4, 4, 4]);
});

it('keeps other faults away while a voter is absent', () => {
  const input = { seed: 1, features: ['absentVoter'], trials: true, plan: { faults: [], requests: [] } };

  const [absence, next] = documentedRuns(SCENARIOS, 3).specOf(input).plan.faults;

  expect(absence).toMatchObject({ at: 0, after: { state: 'vote-request' }, fault: { node: PEER } });
  expect(next.at).toBeGreaterThanOrEqual(Number(absence.after?.within) + Number(absence.fault.for));
});
