import { expect, it } from 'vitest';
import type { Summary } from '../../../sim/index.ts';
import { runScenarioText } from '../../regressions/testing/run-scenario-text.ts';
import { MEASURES } from './descriptions.ts';

/** Runs three controllers without clients for 40 s, and returns the measures. */
function measuresOf(config: string, keys: string): Readonly<Record<string, Summary | undefined>> {
  const text = `name: costs
summary: what settings cost
system: controllers
cluster: { nodes: 3, config: { ${config} } }
workload: { clients: 0 }
duration: 40s
recovery: 0s
${keys}`;
  const { measures } = runScenarioText('costs.yaml', text, 1);
  expect(Object.keys(MEASURES)).toEqual(expect.arrayContaining(Object.keys(measures)));
  return measures as Record<string, Summary>;
}

const LOSSY = 'network: { latency: 50ms..200ms, loss: 5% }';
const CRASH = "faults: [{ at: 15s, crash: '@leader', for: 20s }]";

it('an ordinary failover has no needless election, no warning and no peer falsely offline', () => {
  expect(measuresOf('', CRASH)).toMatchObject({
    failoverMs: { n: 1 },
    electionsWithoutFault: { max: 0 },
    leaderlessWarnings: { max: 0 },
    falselyOffline: { max: 0 },
  });
});

it('a transfer of leadership is no needless election', () => {
  expect(measuresOf('', 'faults: [{ at: 30s, transfer: {} }]')['electionsWithoutFault']?.max).toBe(0);
});

it('a short base timeout lists healthy peers as offline', () => {
  const measures = measuresOf('controller: { heartbeat: { base_timeout: 600ms } }', LOSSY);
  expect(measures['falselyOffline']?.max).toBeGreaterThan(0);
});

it('a short lease causes elections without a fault', () => {
  const config =
    'raft: { heartbeatTimeout: 300ms, leaderLeaseTimeout: 300ms, heartbeatInterval: 100ms, electionTimeout: 1s }';
  expect(measuresOf(config, LOSSY)['electionsWithoutFault']?.max).toBeGreaterThan(0);
});

it('a loss of the majority until the end counts as time without a leader, and with its warnings', () => {
  const partition = 'faults: [{ at: 10s, partition: [[ctrl1], [ctrl2], [ctrl3]], for: 30s }]';
  const measures = measuresOf('raft: { warnWhenLeaderlessFor: 10s }', partition);
  expect(measures['leaderlessMs']?.max).toBeGreaterThan(25_000);
  expect(measures['leaderlessWarnings']?.max).toBe(3);
});

it('the balancer has switched only when `fall` checks of the old leader have failed', () => {
  const config = 'raft: { heartbeatTimeout: 500ms, electionTimeout: 500ms }';
  const measures = measuresOf(config, `balancer: { inter: 1s, fall: 8, rise: 1, check: http }\n${CRASH}`);
  expect(measures['loadBalancerFailoverMs']?.max).toBeLessThan(5_000);
  expect(measures['balancerSwitchMs']?.max).toBeGreaterThan(7_000);
});
