import { SECOND } from '../../../sim/index.ts';
import { imageOf, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { serving } from './serving.ts';
import { follower } from '../testing/builders.ts';

const times = (count: number, reason: string | null) => Array.from({ length: count }, () => reason);
const poor = { outcomes: ['OVERLOADED', ...times(30, 'TIMEOUT'), ...times(9, null)] };
const lost = { outcomes: [null, 'TIMEOUT'], 'ctrl2.state': undefined, 'ctrl3.state': undefined };

// Without timeouts of attempts, the elections and their saves take 4.14 s. One more operation than `outcomes` lists gets no response.
testCases(
  'reports clients that are not served for the bound',
  {
    now: 5,
    'context.clientAttemptTimeout': 0,
    client: 4,
    op: 'cas',
    outcomes: ['NO_LEADER', ...times(2, 'TIMEOUT')],
    wait: 4_140_000,
    stopped: 0,
    leaders: 5,
  },
  (s, bench) => {
    const { world } = bench;
    world.node(4).state = partial({ operations: [] });
    world.recoveryFrom = s.now;
    const monitor = bench.monitor(serving(s.context));
    monitor.onConditions?.();
    for (let id = 0; id <= s.outcomes.length; id += 1)
      monitor.onRequest?.(s.client, id, partial({ kind: 'operation', op: s.op }), -1, 0);
    for (const kind of ['evicted', ...times(s.leaders, 'leadership-gained')])
      monitor.onNote?.(0, partial({ kind }));
    bench.runUntil(s.now + s.wait);
    monitor.onConditions?.();
    for (const [id, reason] of s.outcomes.entries())
      monitor.onRespond?.(4, id, partial({ kind: 'outcome', ...(reason === null ? {} : { reason }) }), -1);
    monitor.onStop?.(s.stopped, null);
    monitor.onEnd?.();
  },
  [
    [
      'is running. Expected an operation served within 4140000 µs of waiting; seen 4 failed operations: 2 × TIMEOUT, 1 × NO_LEADER, 1 × no response yet',
      {},
      { op: 'put' },
      { op: 'get' },
      { 'context.drawnTimeouts': true },
      { 'context.options.leaderLeaseTimeout': 1 },
    ],
    ['4 × TIMEOUT [', { outcomes: times(4, 'TIMEOUT'), stopped: 4 }],
    ['There were 6 leaders', { leaders: 6 }],
    [
      `within ${16 * 4_140_011} µs`,
      { 'context.clientAttemptTimeout': 2, 'context.profile.network.loss': 0.5, wait: 99 * SECOND },
    ],
    [
      SILENT,
      { wait: 4_139_999 },
      { stopped: 4 },
      { client: 0 },
      { op: 'transfer' },
      { 'outcomes.0': 'STALE_SEQUENCE' },
      { 'outcomes.0': 'SESSION_EXPIRED' },
      { isolated: [3] },
      { 'context.clientAttemptTimeout': undefined },
      { 'context.drawnTimeouts': true, 'context.options.leaderLeaseTimeout': 1 },
    ],
    ['30 × TIMEOUT, 1 × OVERLOADED; a write whose', poor],
    ['1 × OVERLOADED [', { ...poor, op: 'get' }],
    [
      SILENT,
      { ...poor, 'outcomes.0': null },
      { ...poor, 'outcomes.length': 39 },
      { ...poor, wait: 4_139_999 },
      { ...poor, 'context.drawnTimeouts': true },
      { ...poor, 'context.drawnSessionLimit': true },
      { ...poor, 'context.balancer.check': 'tcp' },
    ],
    ['2 failed operations since everything was repaired', lost],
    [
      SILENT,
      { ...lost, wait: 4_139_999 },
      { ...lost, outcomes: [null], stopped: 4 },
      { ...lost, outcomes: times(4, 'TIMEOUT') },
    ],
  ],
);

testCases(
  'counts the wait only from the last check without a majority',
  { 'context.clientAttemptTimeout': 0, 'ctrl2.state': undefined, 'ctrl3.state': undefined, endAt: 6_140_000 },
  (s, bench) => {
    bench.world.node(4).state = partial({ operations: [] });
    const monitor = bench.monitor(serving(s.context));
    monitor.onConditions?.();
    for (const id of [1, 2, 3, 4])
      monitor.onRequest?.(4, id, partial({ kind: 'operation', op: 'get' }), -1, 0);
    bench.runUntil(2 * SECOND);
    bench.world.node(1).state = follower(1, imageOf(1));
    bench.runUntil(s.endAt);
    monitor.onEnd?.();
  },
  [
    ['served for 4140000 µs', {}],
    [SILENT, { endAt: 6_139_999 }],
  ],
);
