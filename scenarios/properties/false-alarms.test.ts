import { expect, it } from 'vitest';
import { run } from '../../sim/index.ts';
import { parseScenario } from '../input/file/parse-scenario.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import { prepare } from '../system/prepare.ts';

const JUDGED = ['removal-is-final', 'transfer-ends', 'leader-forgotten'];

/** Correct runs that a property once reported as failures. */
const RIGHT: readonly (readonly [why: string, seed: number, scenario: string])[] = [
  [
    'a leader crashes in the step in which it commits the removal that it tells the removed member of',
    8,
    `
name: removal-by-a-crashed-leader
summary: the leader of two removes the other, and crashes
system: controllers
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 100ms, heartbeatInterval: 30ms } } }
network: { latency: 50us }
disk: { latency: 40ms }
workload: { clients: 0, rate: 0/s }
duration: 2s
recovery: 0s
faults:
  - { at: 900ms, remove: ctrl1, by: operator }
  - { at: 900ms, crash: '@leader', afterSend: { n: 1 } }
  - { at: 1s, crash: '@removed' }
properties: [removal-is-final]`,
  ],
  [
    'the clock of a leader runs slower while a transfer has its time',
    41762031378015,
    `
name: slower-while-it-transfers
summary: a leader without contact transfers its leadership, and its clock slows down
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 5s } } }
network: { clientLatency: 100us, order: fifo }
disk: { latency: 0s }
clocks: { drift: 10583ppm }
workload: { clients: 0, rate: 0/s }
duration: 11s
recovery: 0s
faults:
  - { at: 5.3s, isolate: '@leader' }
  - { at: 5.3s, transfer: {}, by: operator }
  - { at: 6s, drift: { node: ctrl2, ppm: -1ppm } }
properties: [transfer-ends]`,
  ],
  [
    'a member sets its election timer only after a save that takes seconds',
    1,
    `
name: slow-shared-disk
summary: the disks of all members are slow for minutes
cluster: { nodes: 3, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s, leaderLeaseTimeout: 1s, heartbeatInterval: 100ms } } }
network: { latency: 1ms..2ms }
workload: { clients: 3, rate: 3/s }
duration: 12m
faults:
  - { at: 2m, diskSlow: { node: ctrl1, latency: 100ms..3s, for: 9m } }
  - { at: 2m, diskSlow: { node: ctrl2, latency: 100ms..3s, for: 9m } }
  - { at: 2m, diskSlow: { node: ctrl3, latency: 100ms..3s, for: 9m } }
properties: [leader-forgotten]`,
  ],
];

it.each(RIGHT)('no property fails for a correct run in which %s', (_why, seed, text) => {
  const parsed = parseScenario('right.yaml', text, { properties: JUDGED });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed));
  const result = run(prepare(generateRun(parsed.scenario, seed)));
  expect(result.violation).toBeNull();
  const judged = result.properties.filter(({ id }) => JUDGED.includes(id));
  expect(judged.map(({ exercised }) => exercised > 0)).toEqual([true]);
});
