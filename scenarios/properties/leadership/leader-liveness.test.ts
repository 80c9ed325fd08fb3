import { SECOND } from '../../../sim/index.ts';
import { patched } from '../../testing/patch.ts';
import { LEADING, LEASE, SILENT, testCases } from '../testing/checker-cases.ts';
import { LeaderLiveness } from './leader-liveness.ts';

const unaware = { 'ctrl2.state.leader': -1 };
const replicating = { 'leader.commit': 1, 'leader.role.firstIndex': 4 };

// The bound is 4.1 s, and one entry takes 62 ms. A leader appears 3 ms after the period begins.
testCases(
  'waits for a leader that commits and is known',
  {
    now: 1_000,
    leader: patched(LEADING, { commit: 3, 'role.quorumSentAt': 9 * SECOND }),
    'ctrl2.state.leader': 0,
    'ctrl3.state.leader': 0,
  },
  (s, bench) => {
    const checker = new LeaderLiveness(s.context, bench.world, bench.report);
    checker.onConditions();
    bench.runUntil(4_000);
    bench.world.node(0).state = s.leader;
    checker.check();
    bench.runUntil(9 * SECOND);
  },
  [
    [
      'leaderReturnsMs = 3;',
      {},
      { ...unaware, isolated: [1] },
      { ...unaware, 'ctrl2.state.durable.removed': true },
    ],
    [
      SILENT,
      { 'ctrl1.state.commit': 3, 'ctrl1.state.role.quorumSentAt': 0 },
      { 'context.profile.network.loss': 0.5 },
      { leader: LEADING, isolated: [1, 2] },
    ],
    [
      'changed for 4100000 µs',
      { leader: LEADING },
      { 'leader.role.quorumSentAt': 0, 'leader.fixed.lease': 4_000 },
      { 'ctrl2.state.durable.term': 3, 'leader.role.progress.1.match': 3 },
      { ...replicating, 'leader.role.quorumSentAt': 4_101_000 - LEASE },
    ],
    ['changed for 4224000 µs', replicating],
    [
      'leader ctrl1, {ctrl1, ctrl2, ctrl3} set at 1; ctrl2: follower, term 2, commit 1 of 4, no leader',
      unaware,
    ],
  ],
);
