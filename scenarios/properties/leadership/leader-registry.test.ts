import { patched } from '../../testing/patch.ts';
import { LEADING, LEASE, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { LeaderRegistry } from './leader-registry.ts';

const leased = patched(LEADING, { 'role.quorumSentAt': 0 });

testCases(
  'describes two leases that overlap',
  {
    now: LEASE - 1,
    'ctrl1.state': leased,
    'ctrl2.state': patched(leased, { 'durable.term': 3 }),
    stopped: 2,
  },
  (s, { world, report }) => {
    const registry = new LeaderRegistry(s.context, world, report);
    registry.onRoleChange(0, leased);
    registry.onRoleChange(0, leased);
    registry.onRoleChange(2, s.ctrl3.state);
    registry.onStop(s.stopped);
    registry.onRoleChange(1, s.ctrl2.state);
    registry.onRequest(1, 7, partial({ kind: 'http', target: '/health-checks/controller/raft' }));
    registry.onRespond(1, 7, partial({ kind: 'http-response', status: 200 }));
  },
  [
    [['would both return 200', 'seen ctrl2 in term 3, for 1 µs more; ctrl1 in term 2, for 1 µs more'], {}],
    [['by their own clocks', 'returns 200 while'], { 'ctrl1.paused': true }, { 'ctrl2.paused': true }],
    ['returns 200 while', { 'ctrl2.offset': 1 }],
    [SILENT, { 'ctrl1.offset': 1 }, { 'ctrl1.state': undefined }, { stopped: 0 }, { 'ctrl3.ppm': 501 }],
  ],
);
