import { parseScenario } from '../../../scenarios/input/file/parse-scenario.ts';
import { generateRun } from '../../../scenarios/runs/generate/generate-run.ts';
import { prepare } from '../../../scenarios/system/prepare.ts';
import { createWorld } from '../../../sim/index.ts';
import type { BalancerMode } from '../../../extensions/live/testing/haproxy-files.ts';
import type { ProcessFault } from '../../../extensions/live/testing/failover.ts';
import { ClientWaits } from './client-waits.ts';
import { CHECKS, RAFT } from './failover-settings.ts';

/** The number of simulated runs for a prediction. Each has `CRASHES` crashes. */
const RUNS = 5;
const CRASHES = 50;

/**
 * The interval between crashes, in seconds. It is long enough for the old leader to restart and the cluster
 * to recover.
 */
const EVERY = 15;
const DOWN = 8;

/** The only property that is checked, chosen because it is the cheapest. */
const PROPERTY = 'one-answer-200';

/** Returns the scenario's YAML, with the defaults of live controllers, and a network and disks like one machine's. */
function scenarioOf(fault: ProcessFault, mode: BalancerMode): string {
  // A suspended process is silent, like a host without power.
  const signal = fault === 'kill' ? ', signal: SIGKILL' : '';
  const crashes = Array.from({ length: CRASHES }, (_, count) => {
    return `  - { at: ${(count + 1) * EVERY}s, crash: '@leader'${signal}, for: ${DOWN}s }`;
  });
  return [
    'name: failovers',
    'summary: the leader crashes again and again behind a load balancer',
    'system: controllers',
    `cluster: { nodes: 3, config: { raft: { ${RAFT.join(', ')}, reads: read-index, voteGuard: timeout } } }`,
    'network: { latency: 100us..1ms }',
    'disk: { latency: 500us..5ms }',
    `balancer: { ${CHECKS}, mode: ${mode}, shutdownSessions: true, redispatch: 1 }`,
    'workload: { clients: 3, rate: 90/s, backoff: 50ms..100ms, attemptTimeout: 30s, through: balancer }',
    `duration: ${(CRASHES + 1) * EVERY}s`,
    `properties: [${PROPERTY}]`,
    'faults:',
    ...crashes,
  ].join('\n');
}

/** Returns the simulated clients' waits after each of many leader faults, in milliseconds. */
export function simulatedFailovers(fault: ProcessFault, mode: BalancerMode, runs = RUNS): readonly number[] {
  const parsed = parseScenario('failovers', scenarioOf(fault, mode), { properties: [PROPERTY] });
  if (!parsed.ok) throw new Error('the scenario of the benchmark cannot be read');
  const { scenario } = parsed;
  return Array.from({ length: runs }, (_, run) => {
    const waits: ClientWaits[] = [];
    const world = createWorld({
      ...prepare(generateRun(scenario, run + 1)),
      watch: (view) => {
        const made = new ClientWaits(view);
        waits.push(made);
        return made;
      },
    });
    while (world.step());
    const { violation } = world.result();
    if (violation !== null) throw new Error(`the simulated cluster violates ${violation.property}`);
    return waits.flatMap(({ all }) => all.map((micros) => micros / 1000));
  }).flat();
}
