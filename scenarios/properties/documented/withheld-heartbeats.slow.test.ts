import { expect, it } from 'vitest';
import { statisticOf } from '../../../sim/index.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { runControllers } from '../../testing/run-controllers.ts';
import { NO_PROOF, NO_RELAY } from './withheld-heartbeats.ts';

const run = (keys: string, bug?: string) =>
  runControllers(`workload: { clients: 0 }\nduration: 2m\n${keys}`, 'converges-in-3s', bug);

/** Three lost heartbeats in a row outlast this timeout. */
const LOSSY = `cluster: { nodes: 5, config: { controller: { heartbeat: { base_timeout: 1s, dynamic_adjustment: false } } } }
network: { latency: 50ms..150ms, loss: 5% }`;

testExcuse(NO_PROOF, { alone: () => run(LOSSY), withBug: () => run(LOSSY, 'beats-too-seldom') });

it.each(['10ms', '20ms'])(
  'a timeout that ignores the delay of a slow network is not exempt, with saves of %s',
  async (save) => {
    const slow = `cluster: { nodes: 3 }\nnetwork: { latency: 900ms..1s }\ndisk: { latency: 1ms..${save} }`;
    expect((await run(slow)).violation).toBeNull();
    expect((await run(slow, 'threshold-ignores-delay')).violation?.property).toBe('converges-in-3s');
  },
);

/** The leader cannot reach ctrl3, and its heartbeats are at times too old to overrule ctrl2. */
const FAR = `cluster: { nodes: 3 }
network: { latency: 350ms..400ms, loss: 2% }
faults:
  - { at: 25s, transfer: { to: ctrl1 } }
  - { at: 40s, partition: [[ctrl1], [ctrl3]], for: 70s }`;

testExcuse(NO_RELAY, {
  alone: () => run(FAR),
  withBug: () => run(FAR, 'own-view-overrules-leaders-offline'),
});

it.each([
  ['380ms..400ms', '2s'],
  ['430ms..470ms', '2s'],
  ['850ms..900ms', '4s'],
])(
  "the leader's view reaches a follower over a latency of %s, with a base timeout of %s",
  async (latency, timeout) => {
    const steady = FAR.replace(/network: .*/, `network: { latency: ${latency} }`).replace(
      'nodes: 3',
      `nodes: 3, config: { controller: { heartbeat: { base_timeout: ${timeout} } } }`,
    );
    const { properties } = await run(steady);
    const property = properties.find(({ id }) => id === 'converges-in-3s');
    expect(property?.excused ?? []).toEqual([]);
    expect((await run(steady, 'own-view-overrules-leaders-offline')).violation?.property).toBe(
      'converges-in-3s',
    );
  },
);

it('a slow clock that is also suspended is exempt for both losses', async () => {
  const { violation } =
    await run(`cluster: { nodes: 3, config: { controller: { heartbeat: { base_timeout: 10s } } } }
network: { latency: 50ms..100ms }
faults:
  - { at: 39s, drift: { node: ctrl1, ppm: -100000ppm } }
  - { at: 40s, crash: ctrl3 }
  - { at: 40.2s, suspend: { node: ctrl1, for: 3s } }`);
  expect(violation).toBeNull();
});

it('an exemption lasts as long as its row is wrong, and not since the change', async () => {
  const { properties, measures } = await run(LOSSY);
  const { exemptions = [], excused } = properties.find(({ id }) => id === 'converges-in-3s') ?? {};
  const longestMs = Math.max(...exemptions.map(({ durationMs }) => durationMs));
  expect(excused).toEqual([
    { effect: 'exempt', cause: NO_PROOF.cause, checks: exemptions.length, longestMs },
  ]);
  expect(exemptions.at(-1)?.atMs).toBeGreaterThan(30_000);
  expect(Math.max(longestMs, statisticOf(measures['statusConvergenceMs'], 'max') ?? NaN)).toBeLessThan(3000);
  expect(statisticOf(measures['falselyOffline'], 'max')).toBeGreaterThan(0);
});
