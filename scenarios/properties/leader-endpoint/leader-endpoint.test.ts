import { SECOND } from '../../../sim/index.ts';
import { patched } from '../../testing/patch.ts';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { leaderEndpoint } from './leader-endpoint.ts';

const SETTINGS = { inter: SECOND, fall: 1, rise: 1, mode: 'tcp' };
const IDLE = {
  fixed: { servers: [0], settings: SETTINGS },
  backends: [{ health: 1 }],
  connections: [
    { client: 6, server: null, tag: null },
    { client: 7, server: 0, tag: null },
  ],
};
const fresh = { 'before.connections': [] };

testCases(
  'exempts only a kept connection from following the leader',
  {
    now: 9 * SECOND,
    'context.balancer': SETTINGS,
    before: IDLE,
    after: patched(IDLE, { 'connections.1.tag': 1 }),
    from: 4,
    kind: 'read',
    stopped: 4,
  },
  (s, bench) => {
    const monitor = bench.monitor(leaderEndpoint(s.context));
    monitor.onConditions?.();
    monitor.onStop?.(s.stopped, null);
    bench.world.now += 3 * SECOND;
    monitor.onStep?.(4, partial(s.before), partial(s.after), null);
    monitor.onSend?.(s.from, 0, partial({ kind: s.kind }));
  },
  [
    [
      SILENT,
      {},
      { ...fresh, from: 1 },
      { ...fresh, kind: 'http' },
      { ...fresh, 'context.balancer.check': 'tcp' },
      { ...fresh, 'ctrl1.state.role.quorumSentAt': 12 * SECOND },
    ],
    [
      'still sends requests',
      fresh,
      { after: IDLE },
      { 'before.connections.1.server': 1 },
      { 'before.connections.1.tag': 5 },
      { 'after.fixed.settings.mode': 'http' },
      { 'after.fixed.settings.shutdownSessions': true },
      { ...fresh, 'ctrl1.state.role.quorumSentAt': 12 * SECOND, stopped: 0 },
    ],
  ],
);

testCases(
  'passes a check on a 200, or on a connection if it checks only TCP',
  {
    'context.balancer': SETTINGS,
    to: 4,
    restarted: 1,
    response: { kind: 'http-response', tag: 1, status: 200 },
  },
  (s, bench) => {
    const monitor = bench.monitor(leaderEndpoint(s.context));
    monitor.onSend?.(4, 0, partial({ kind: 'connect', tag: 1 }));
    monitor.onDeliver?.(0, s.to, partial(s.response), 0);
    monitor.onStart?.(s.restarted, { kind: 'blank' });
    monitor.onStep?.(4, undefined, partial(IDLE), null);
  },
  [
    [SILENT, {}, { 'response.kind': 'connected', 'context.balancer.check': 'tcp' }, { to: 1, restarted: 4 }],
    [
      'Expected down',
      { to: 1 },
      { 'response.kind': 'connected' },
      { 'response.status': 429 },
      { 'response.status': 429, 'context.balancer.check': 'tcp' },
    ],
  ],
);
