import { SECOND } from '../../../sim/index.ts';
import { patched } from '../../testing/patch.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { TransferDeadline } from './transfer-deadline.ts';

const transferring = patched(LEADING, { 'role.transfer': { request: 0, target: 1, announced: false } });
const announced = { 'first.role.transfer.announced': true };

// An election timeout takes 200 ms. The second step comes 7 µs after the first.
testCases(
  'reports a transfer as soon as it should have ended',
  {
    first: transferring,
    second: transferring,
    later: {},
    answered: 0,
    isLoggedAgain: false,
    hasStopped: false,
  },
  (s, bench) => {
    const { world } = bench;
    const checker = new TransferDeadline(s.context, world, bench.report);
    checker.onTransferChange(0, LEADING, s.first);
    checker.onNote(0, partial({ kind: 'transfer-started' }));
    world.now = 7;
    checker.onTransferChange(0, s.first, s.second);
    if (s.isLoggedAgain) checker.onNote(0, partial({ kind: 'transfer-started' }));
    checker.onRespond(0, s.answered);
    Object.assign(world.node(0), { state: s.second }, s.later);
    if (s.hasStopped) bench.connectivity.time.onStop(0);
    bench.runUntil(220_000);
    bench.release(0);
    bench.runUntil(SECOND);
  },
  [
    [
      'at 200002: transfer-ends: ctrl1 has still not ended',
      {},
      { 'second.role.transfer.announced': true },
      { ...announced, 'second.role.transfer.announced': true },
      { 'second.role.kind': 'follower' },
    ],
    [
      'at 200002: transfer-ends: ctrl1 has not responded',
      { second: LEADING, answered: 5, isLoggedAgain: true },
    ],
    [
      'at 200009:',
      { isLoggedAgain: true },
      { 'later.offset': -7 },
      { 'second.role.transfer.target': 2 },
      { 'second.role.transfer.request': 2 },
    ],
    ['at 220000:', { 'later.paused': true }, { 'later.savingSince': 0 }],
    ['with no transfer', { ...announced, second: LEADING }],
    [['with another transfer', 'the transfer, not announced'], announced],
    [
      SILENT,
      { second: LEADING },
      { second: LEADING, 'first.role.transfer.request': -1 },
      { hasStopped: true },
      { 'later.state': undefined },
      { ...announced, 'second.role.kind': 'candidate' },
    ],
  ],
);
