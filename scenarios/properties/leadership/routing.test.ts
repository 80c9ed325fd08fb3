import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { context } from '../testing/builders.ts';
import { LEADING } from '../testing/checker-cases.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { recordCalls } from '../testing/recorded-calls.ts';
import { CheckQuorum } from './check-quorum.ts';
import { ForgottenLeader } from './forgotten-leader.ts';
import { LeaseCoverage } from './lease-coverage.ts';
import { SaveBacklog } from './save-backlog.ts';
import { leadership } from './leadership.ts';
import { TransferDeadline } from '../transfers/transfer-deadline.ts';
import { VoteGuard } from './vote-guard.ts';

const FOLLOWS = { role: { kind: 'follower', transfer: null } };

it.each<[Patch, string[], Patch?]>([
  [{ 'role.round': 6, 'durable.log.length': 2 }, []],
  [{ 'configuration.index': 2 }, ['check', 'onConfiguration']],
  [{ commit: 2 }, ['onCommit']],
  [{ 'role.quorumSentAt': 5 }, ['check']],
  [{ 'role.quorumSentAt': 4 }, ['check', 'onContactMovedBack'], { 'role.quorumSentAt': 5 }],
  [{ 'role.transfer': {} }, ['onTransferChange']],
  [{ 'durable.term': 3 }, ['onVoteChange', 'check', 'onElection']],
  [FOLLOWS, ['onVoteChange']],
  [{ ...FOLLOWS, 'durable.term': 3 }, ['onVoteChange']],
  [{ leader: 1 }, ['onLeaderChange'], FOLLOWS],
  [{ 'durable.vote': 1 }, ['onVoteChange'], FOLLOWS],
  [{ 'role.kind': 'pre-candidate' }, ['onVoteChange'], FOLLOWS],
  [{ 'role.transfer': {} }, [], FOLLOWS],
])('passes a step that sets %j to exactly %j', (change, expected, earlier = {}) => {
  const before = patched(LEADING, earlier);
  const fixture = new MonitorFixture(leadership(context)).start(0, before.durable, before);
  const calls: string[] = [];
  recordCalls(calls, SaveBacklog, 'onConfiguration');
  recordCalls(calls, LeaseCoverage, 'onCommit', 'check');
  recordCalls(calls, ForgottenLeader, 'onLeaderChange');
  recordCalls(calls, VoteGuard, 'onVoteChange');
  recordCalls(calls, CheckQuorum, 'onElection', 'onContactMovedBack');
  recordCalls(calls, TransferDeadline, 'onTransferChange');
  fixture.release(0, patched(before, change));
  expect(calls).toEqual(expected);
});
