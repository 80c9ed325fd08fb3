import { expect, it } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import { context, follower, preparedDisk } from '../../testing/builders.ts';
import { partial } from '../../testing/checker-cases.ts';
import { MonitorFixture } from '../../testing/monitor-fixture.ts';
import { recordCalls } from '../../testing/recorded-calls.ts';
import { Durability } from './commitment/durability.ts';
import { KnownLeaders } from './elections/known-leaders.ts';
import { Resends } from './logs/resends.ts';
import { raftSafety } from './raft-safety.ts';
import { CommittedLog } from './commitment/committed-log.ts';
import { VoteLedger } from './elections/vote-ledger.ts';
import { Voting } from './elections/voting.ts';

const DISK = preparedDisk(0);
const STATE = follower(0, DISK);

it.each<[string, string[], (b: MonitorFixture) => unknown]>([
  ['an unchanged disk and state', [], (b) => b.save(0, DISK).release(0, STATE)],
  [
    "a client's events",
    [],
    (b) =>
      b
        .start(3, DISK)
        .save(3, DISK)
        .send(3, 0, partial({ kind: 'vote' }))
        .stop(3),
  ],
  ['a restart', ['onStart'], (b) => b.stop(0).start(0, DISK)],
  [
    'a restart with another disk',
    ['onDiskLost', 'onSave', 'onStart'],
    (b) => b.stop(0).start(0, preparedDisk(1)),
  ],
  ['two blank starts', ['onDiskLost'], (b) => b.stop(0).start(0).stop(0).start(0)],
  [
    'a new incarnation',
    ['onDiskLost', 'onSave', 'onStart'],
    (b) => b.step(0, patched(STATE, { 'durable.incarnation': 9 })),
  ],
  ['a vote', ['onRequestSent', 'checkVoteRequest'], (b) => b.send(0, 1, partial({ kind: 'vote' }))],
  ['a pre-vote', ['onRequestSent'], (b) => b.send(0, 1, partial({ kind: 'vote', preVote: true }))],
  ['a snapshot', ['checkTerm', 'onSend'], (b) => b.send(0, 1, partial({ kind: 'snapshot' }))],
  [
    'a known commit index',
    ['checkTerm', 'onSend'],
    (b) => b.send(0, 1, partial({ kind: 'append', commit: 1 })),
  ],
  [
    'a new commit index',
    ['checkTerm', 'onSend', 'commitFromHistory'],
    (b) => b.send(0, 1, partial({ kind: 'append', commit: 2 })),
  ],
  [
    'a response',
    ['checkResponse', 'checkResponse'],
    (b) => b.send(0, 1, partial({ kind: 'append-response' })),
  ],
])('passes %s to exactly %j', (_, expected, act) => {
  const fixture = new MonitorFixture(raftSafety(context)).start(0, DISK, STATE);
  const calls: string[] = [];
  recordCalls(calls, Durability, 'onDiskLost', 'checkTerm', 'checkVoteRequest', 'checkResponse');
  recordCalls(calls, VoteLedger, 'onSave');
  recordCalls(calls, Voting, 'onStart', 'onRequestSent');
  recordCalls(calls, Resends, 'onSend');
  recordCalls(calls, CommittedLog, 'commitFromHistory');
  recordCalls(calls, KnownLeaders, 'checkResponse');
  act(fixture);
  expect(calls).toEqual(expected);
});
