import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { controllerCluster } from '../../exports/controllers.ts';
import { SECOND, always } from '../../sim/index.ts';
import { faultPlans } from '../plan/fault-plans.ts';
import { drawnInputs } from './drawn-inputs.ts';
import { runGate } from './system-gate.ts';

const folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-'));
afterAll(() => folder.remove());

const plan = faultPlans({ nodes: ['ctrl1', 'ctrl2', 'ctrl3'], kinds: ['crash'], span: '20s', timeout: '5s' });
const of = fc.record({ plan });

/** Without a fault, no list is ever stale for 3.5 s. */
function gateOf(options: object, replay: string | null = null) {
  const file = join(folder.path, 'prod.yaml');
  writeFileSync(
    file,
    `name: prod
summary: a long timeout
system: controllers
cluster: { nodes: 3, config: { controller: { heartbeat: { base_timeout: 4s } } } }
workload: { clients: 0 }
duration: 10s
recovery: 10s
objectives: { measures: { statusConvergenceMs: { max: 3500ms } } }`,
  );
  const location = { file: 'gates/system/drawn-scenario.slow.test.ts', test: 'drawn' };
  const overrides = { replay, seed: null, runs: null, shard: null };
  return runGate(file, { runs: 30, shrinkFor: '2s', nearbyRuns: 0, ...options }, overrides, location);
}

it("finds a failure that needs the drawn faults and the file's settings, and replays it", async () => {
  expect(await gateOf({ runs: 2 })).toBeNull();
  const message = (await gateOf({ of })) ?? '';
  const [trace = ''] = /\S+trace\.jsonl/.exec(message) ?? [];
  expect(message).toMatch(/VIOLATED +objective-measure-status-convergence-ms/);
  expect(readFileSync(trace, 'utf8')).toContain('"baseTimeout":4000000');
  expect(await gateOf({ of }, trace)).toMatch(/^Reproduced/);
});

it('rejects drawn settings, which the file states', async () => {
  await expect(gateOf({ of: fc.constant({ settings: {} }) })).rejects.toThrow('its keys can be plan');
});

it("adds the drawn faults to those of the cluster with a user's properties", () => {
  const fault = { at: SECOND, fault: { kind: 'pause', node: 'ctrl1', for: 1234 } } as const;
  const cluster = controllerCluster({ properties: [always('it holds', () => true)] });
  const { plan: drawn } = drawnInputs(
    cluster,
    fc.constant({ plan: { faults: [fault], requests: [] } }),
  ).inputOf(1);
  expect(drawn.faults).toHaveLength(cluster.generate(1).plan.faults.length + 1);
  expect(drawn.faults).toContainEqual(fault);
});
