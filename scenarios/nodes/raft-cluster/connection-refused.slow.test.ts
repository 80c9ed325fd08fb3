import { describe, expect, it } from 'vitest';
import { MILLISECOND, run, SECOND } from '../../../sim/index.ts';
import { isUp } from '../balancer/server-health.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { prepare } from '../../system/prepare.ts';
import { scenarioText } from '../../testing/scenario-files.ts';
import { asBalancer } from './types.ts';

const CRASH_AT = 20 * SECOND;

function generate(text: string, seed: number): GeneratedRun {
  const parsed = parseScenario('scenario.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return generateRun(parsed.scenario, seed);
}

/** Returns the times, counted from the leader's crash, at which it is marked down and at which refusals arrive. */
function observe(faults: string, seed: number, workload = 'clients: 0') {
  const text = `
name: killed
summary: the leader crashes
system: controllers
cluster: { nodes: 3 }
network: { latency: 1ms..5ms }
balancer: { profile: standard, mode: tcp }
workload: { ${workload} }
duration: 40s
recovery: 1s
faults: [${faults}]`;
  const seen = { markedDown: Infinity, refusals: [] as { to: string; after: number }[] };
  const { violation } = run({
    ...prepare(generate(text, seed)),
    watch: (view) => ({
      onStep(_node, _before, after) {
        const state = asBalancer(after);
        const isAnyUp = state?.backends.some(
          ({ health }, node) => !view.isUp(node) && isUp(health, state.fixed.settings),
        );
        if (view.now > CRASH_AT && isAnyUp === false)
          seen.markedDown = Math.min(seen.markedDown, view.now - CRASH_AT);
      },
      onDeliver(_from, to, { kind }) {
        if (kind === 'connection-refused')
          seen.refusals.push({ to: view.name(to), after: view.now - CRASH_AT });
      },
    }),
  });
  expect(violation).toBeNull();
  return seen;
}

const KILL = "{ at: 20s, crash: '@leader', signal: SIGKILL }";

describe.each([1, 2, 3])("HAProxy's defaults, seed %i", (seed) => {
  it('mark a killed leader down after three refused checks', () => {
    const { markedDown } = observe(KILL, seed);
    expect(markedDown).toBeGreaterThan(4 * SECOND);
    expect(markedDown).toBeLessThan(6 * SECOND + 50 * MILLISECOND);
  });

  it('mark a leader without power down after three timeouts', () => {
    const { markedDown, refusals } = observe("{ at: 20s, crash: '@leader' }", seed);
    expect(markedDown).toBeGreaterThan(10 * SECOND - 50 * MILLISECOND);
    expect(markedDown).toBeLessThan(12 * SECOND + 50 * MILLISECOND);
    expect(refusals).toEqual([]);
  });
});

describe('the host of a killed member', () => {
  it('resets the connection of a request that the process has not responded to', () => {
    const pause = "{ at: 19s, pause: { node: '@leader', for: 5s } }";
    const { refusals } = observe(`${pause}, ${KILL}`, 1, 'clients: 1, rate: 10/s, attemptTimeout: 10s');
    expect(refusals.find(({ to }) => to === 'client1')?.after).toBeLessThanOrEqual(5 * MILLISECOND);
  });

  it('is silent behind a partition', () => {
    const isolation = "{ at: 19s, isolate: '@leader', clients: true }";
    expect(observe(`${isolation}, ${KILL}`, 1).refusals).toEqual([]);
  });

  it('stops refusing when the process runs again', () => {
    const { refusals } = observe("{ at: 20s, crash: '@leader', signal: SIGKILL, for: 3s }", 1);
    expect(Math.max(...refusals.map(({ after }) => after))).toBeLessThan(3 * SECOND + 5 * MILLISECOND);
    expect(refusals).not.toEqual([]);
  });
});

it.each([
  ['chaos', 1],
  ['leader-failover', 1],
])('all properties hold in %s, seed %i, if each crash is a kill', (name, seed) => {
  const generated = generate(scenarioText(name), seed);
  const faults = generated.plan.faults.map((timed) =>
    timed.fault.kind === 'crash' ? { ...timed, fault: { ...timed.fault, signal: 'SIGKILL' } } : timed,
  );
  expect(run(prepare({ ...generated, plan: { ...generated.plan, faults } })).violation).toBeNull();
});
