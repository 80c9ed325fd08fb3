import { SECOND } from '../../../sim/index.ts';
import { LEADING, SILENT, testCases } from '../testing/checker-cases.ts';
import { ForgottenLeader } from './forgotten-leader.ts';

// Three heartbeat timeouts take 600 ms.
testCases(
  'reports a follower as soon as it should have forgotten its leader',
  { 'ctrl2.state.leader': 0 },
  (s, bench) => {
    new ForgottenLeader(s.context, bench.world, bench.report).onLeaderChange(1, LEADING);
    bench.runUntil(620_000);
    bench.release(1);
    bench.runUntil(SECOND);
  },
  [
    ['at 600002: leader-forgotten', {}],
    ['at 600003:', { 'ctrl2.state.heardAt': 1 }],
    ['at 620000:', { 'ctrl2.paused': true }, { 'ctrl2.savingSince': 0 }],
    [SILENT, { 'ctrl2.state.leader': -1 }, { 'ctrl2.state.leader': 1 }, { 'ctrl2.state': undefined }],
  ],
);
