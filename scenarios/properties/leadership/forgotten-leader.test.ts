import { SECOND } from '../../../sim/index.ts';
import { LEADING, SILENT, testCases } from '../testing/checker-cases.ts';
import { ForgottenLeader } from './forgotten-leader.ts';

// Three heartbeat timeouts, four saves and 10 ms of slack take 614 ms.
testCases(
  'reports a follower as soon as it should have forgotten its leader',
  { 'ctrl2.state.leader': 0, saves: [] as [number, number][] },
  (s, bench) => {
    const { world } = bench;
    const checker = new ForgottenLeader(s.context, world, bench.report);
    checker.onLeaderChange(1, LEADING);
    for (const [from, until] of s.saves) {
      world.now = from;
      checker.onSaving(1);
      world.now = until;
      checker.onDurable(1);
    }
    checker.onLeaderChange(1, LEADING);
    bench.runUntil(620_000, () => checker.wake());
    Object.assign(world.node(1), { paused: false, savingSince: -1 });
    bench.runUntil(SECOND, () => checker.wake());
  },
  [
    [
      'at 614001: leader-forgotten',
      {},
      { saves: [[1, 5]] },
      {
        saves: [
          [0, 5],
          [6, 9],
        ],
      },
    ],
    ['at 614002:', { 'ctrl2.state.heardAt': 1 }],
    [
      'at 614010:',
      {
        saves: [
          [0, 5],
          [5, 9],
        ],
      },
      { saves: [[0, 5]], 'ctrl2.state.heardAt': 9 },
    ],
    ['at 668002:', { 'ctrl2.paused': true }, { 'ctrl2.savingSince': 0 }],
    [SILENT, { 'ctrl2.state.leader': -1 }, { 'ctrl2.state.leader': 1 }, { 'ctrl2.state': undefined }],
  ],
);
