import { expect, it } from 'vitest';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import { freezeScenario } from './freeze.ts';

function scenarioOf(text: string): Scenario {
  const parsed = parseScenario('x.yaml', `name: x\nsummary: y\nduration: 2s\n${text}`, {
    properties: ['log-matching'],
  });
  return parsed.ok ? parsed.scenario : expect.unreachable(JSON.stringify(parsed.problems));
}

const frozen = (scenario: Scenario): Scenario =>
  freezeScenario(scenario, generateRun(scenario, 1), 'log-matching');

it.each(['raft', 'controllers'])('states no default of the system %s in a frozen scenario', (system) => {
  const { cluster, workload = {} } = frozen(scenarioOf(`workload: { rate: 5/s }\nsystem: ${system}`));
  expect(cluster).toStrictEqual({ nodes: [5, 5] });
  expect(['queue', 'through'].filter((key) => key in workload)).toEqual([]);
  const ideal = frozen(
    scenarioOf('network: { order: any, loss: 0%, duplicate: 0% }\nclocks: { drift: 0ppm }'),
  );
  expect(ideal.clocks).toBeUndefined();
  expect(ideal.network?.order).toBeUndefined();
  expect(ideal.network?.loss).toBeUndefined();
});

it.each([
  'config: { controller: { forwarding: false }, raft: { voteGuard: timeout, clockDriftBound: 77ppm, warnWhenLeaderlessFor: 20s } }',
  'config: { controller: { heartbeat: { dynamic_adjustment: false } } }',
  'config: { eviction: { after: 40s }, discovery: { retry: { min: 2s } } }',
  'perNode: { ctrl2: { raft: { preferredLeader: true, maxPending: 7 } } }',
])('states exactly the settings that differ from their defaults: %s', (settings) => {
  const scenario = scenarioOf(`system: controllers\ncluster: { nodes: 3, ${settings} }`);
  expect(frozen(scenario).cluster).toStrictEqual(scenario.cluster);
});

it("keeps the balancer's settings and the stated actions, without the initial starts", () => {
  const scenario = scenarioOf(`system: controllers
cluster: { nodes: 3, starts: 0s..100ms }
balancer: { inter: 1s, fall: 2, rise: 3, fastinter: 200ms, downinter: 3s, timeout: 1s, connectTimeout: 2s, check: tcp, balance: random(3), mode: tcp, shutdownSessions: true, handshakes: true, checkSsl: true, ssl: true }
faults:
  - { at: 200ms, remove: ctrl3, by: client1 }
  - { at: 300ms, crash: ctrl1 }
  - { at: 400ms, apiDown: ctrl2, for: 1s }
  - { at: 500ms, start: ctrl1 }`);
  const { balancer, faults } = frozen(scenario);
  expect({ balancer, faults }).toEqual({ balancer: scenario.balancer, faults: scenario.faults });
});

it.each(['', 'workload: { patience: 30s }'])(
  "keeps the clients' timeout, which a seed may raise if it is omitted: %j",
  (text) => {
    const scenario = scenarioOf(text);
    for (let seed = 1; seed <= 40; seed += 1) {
      const generated = generateRun(scenario, seed);
      const again = generateRun(freezeScenario(scenario, generated, 'log-matching'), seed);
      expect(again.clientSettings.patience, `seed ${seed}`).toBe(generated.clientSettings.patience);
    }
  },
);
