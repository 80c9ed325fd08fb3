import { expect, it } from 'vitest';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { parseScenario } from './parse-scenario.ts';

const parse = (keys: string) => parseScenario('a.yaml', `name: a\nsummary: a\n${keys}`, VOCABULARY);

function scenarioOf(keys: string) {
  const parsed = parse(keys);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

const DEPLOYMENT = `system: controllers
cluster: { nodes: 3, spares: 1, config: { controller: { heartbeat: { base_timeout: 4s } } } }
network: { latency: 20ms..250ms }
workload: { clients: 2, rate: 1/s }`;

it('the preset changes nothing but the faults, whatever the seed', () => {
  const [plain, preset] = [DEPLOYMENT, `${DEPLOYMENT}\nchaos: { preset: default }`].map(scenarioOf);
  for (let seed = 1; seed <= 20; seed += 1) {
    const { voters, clients, options, controller, profile, clientSettings } = generateRun(plain, seed);
    const run = generateRun(preset, seed);
    expect(run).toMatchObject({ voters, clients, options, controller, profile, clientSettings });
    expect(run.plan.faults.map(({ fault }) => fault.kind)).toEqual(
      expect.arrayContaining(['start', 'partition', 'isolate']),
    );
  }
});

it('the preset requires the documented properties, and has a spare that faults may name', () => {
  const scenario = scenarioOf(
    'system: controllers\ncluster: { nodes: 3 }\nchaos: { preset: default }\nfaults: [{ at: 1s, crash: ctrl4 }]',
  );
  expect(scenario).toMatchObject({ exercise: ['documented'], cluster: { spares: [1, 1] } });
});

it("the section's own keys replace those of the preset, and its features are added", () => {
  const { chaos } = scenarioOf(
    'system: controllers\nchaos: { preset: default, kinds: { crash: 1 }, features: { eviction: 10% } }',
  );
  expect(chaos?.kinds).toEqual({ crash: 1 });
  expect(chaos?.features).toMatchObject({ eviction: 0.1, lostDisks: 0.2 });
});

it('the preset needs controllers', () => {
  expect(parse('chaos: { preset: default }')).toHaveProperty('problems', [
    expect.objectContaining({
      path: 'chaos.preset',
      expected: 'system: controllers, because its faults are those of controllers',
    }),
  ]);
});
