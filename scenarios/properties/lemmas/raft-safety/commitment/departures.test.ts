import { patched } from '../../../../testing/patch.ts';
import { LEADING, SILENT, partial, testCases } from '../../../testing/checker-cases.ts';

const leaving = patched(LEADING.role, {
  round: 6,
  'progress.2.membershipChange': { kind: 'leaving', index: 4 },
});

testCases(
  'limits the heartbeats to a removed peer to two election timeouts',
  { now: 7, wait: 400_001, role: leaving, input: { kind: 'timer' }, deposed: 0 },
  (s, { world, checkers: { departures } }) => {
    departures.onStep(1, partial(LEADING.role), partial(leaving), { kind: 'timer', timer: 1 });
    departures.onLeadershipLost(s.deposed);
    world.now += s.wait;
    departures.onStep(1, partial(LEADING.role), partial(s.role), partial(s.input));
  },
  [
    ['another heartbeat after 400001 µs [2]', {}, { deposed: 2 }],
    [
      SILENT,
      { wait: 400_000 },
      { deposed: 1 },
      { 'role.round': 5 },
      { input: null },
      { 'role.progress.2.membershipChange.index': 5 },
      { 'role.progress.2.membershipChange.kind': 'joining' },
    ],
  ],
);
