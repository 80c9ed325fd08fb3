import { SECOND } from '../../../sim/index.ts';
import { SILENT, testCases } from '../testing/checker-cases.ts';
import { CheckQuorum } from './check-quorum.ts';

// The lease timeout and a heartbeat interval take 250 ms, and rounding may add 1 µs.
testCases(
  'reports a leader as soon as it should have stepped down',
  { movedBackAt: 0 },
  (s, bench) => {
    const checker = new CheckQuorum(s.context, bench.world, bench.report);
    checker.onElection(0);
    bench.runUntil(s.movedBackAt);
    checker.onContactMovedBack(0);
    bench.runUntil(SECOND);
  },
  [
    ['at 250002: leader-steps-down', {}],
    [
      'at 250009:',
      { 'ctrl1.state.role.quorumSentAt': 7 },
      { 'ctrl1.state.role.electedAt': 7 },
      { movedBackAt: 200_007 },
    ],
    [SILENT, { 'ctrl1.paused': true }, { 'ctrl1.savingSince': 0 }, { 'ctrl1.state': undefined }],
  ],
);
