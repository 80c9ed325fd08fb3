import { patched } from '../../../../testing/patch.ts';
import {
  configure,
  follower,
  noop,
  openSession,
  preparedDisk,
  put,
  voters,
} from '../../../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../../../testing/checker-cases.ts';

const alone = { 'ctrl2.durable': undefined };

testCases(
  'requires a majority of disks for a response in the middle of a step',
  { 'ctrl1.durable.log.entries.1': openSession(2), 'ctrl2.durable.log.entries.1': openSession(2) },
  (_, { checkers: { guarantees } }) => {
    guarantees.onRequest(0, 7, partial({ kind: 'open-session' }));
    guarantees.onResponse(0, 7, partial({ kind: 'session', session: 3 }));
  },
  [
    [
      SILENT,
      {},
      { ...alone, 'ctrl3.durable.log.baseIndex': 3 },
      { ...alone, 'ctrl1.durable.log.entries.2': configure(2, voters(1)) },
      { 'ctrl1.durable.log.entries.2': configure(2, voters(4)) },
    ],
    [
      'seen on 1',
      alone,
      { 'ctrl1.durable': undefined },
      { 'ctrl2.durable.incarnation': 9 },
      {
        'ctrl1.state.configuration.members.1.suffrage': 'learner',
        'ctrl1.durable.snapshot.configuration.members.1.suffrage': 'learner',
      },
    ],
  ],
);

testCases(
  'checks a response against the committed log when its step completes',
  { request: { kind: 'change', change: { kind: 'remove', id: 3 } }, response: { kind: 'changed', index: 4 } },
  (s, bench) => {
    const { guarantees } = bench.checkers;
    bench.commit(4, patched(LEADING, { 'durable.log.entries.2': put(2, 1, 1) }));
    guarantees.onRequest(0, 7, partial(s.request));
    guarantees.onResponse(0, 7, partial(s.response));
    guarantees.onRelease(0);
  },
  [
    [
      SILENT,
      {},
      { request: { kind: 'read', query: { key: 1 } }, response: { kind: 'answer', index: 9, answer: 5 } },
    ],
    [['not durable', 'seen a committed log up to 4'], { 'response.index': 5 }],
    ['not in force', { 'request.change.id': 2 }],
    ['seen put 1 1 (session 2, sequence 1) of term 2', { 'response.kind': 'result' }],
    [
      'Expected no result',
      { request: put(2, 1, 1), 'response.kind': 'result', 'response.result': { kind: 'put' } },
    ],
  ],
);

testCases(
  'matches a refusal with an entry that the same step has appended',
  { id: 7, after: LEADING, 'after.durable.log.entries.0': openSession(2), reason: 'NOT_LEADER' },
  (s, bench) => {
    const { guarantees } = bench.checkers;
    bench.commit(2, s.after);
    guarantees.onRequest(0, 7, partial({ kind: 'open-session' }));
    guarantees.onResponse(0, 7, partial({ kind: 'refused', reason: s.reason }));
    guarantees.onAppend(0, s.id, follower(0, preparedDisk(0)), s.after);
  },
  [
    ['Expected no entry of term 2 at 2', {}],
    [
      SILENT,
      { id: 8 },
      { 'after.durable.log.entries.0': noop(2) },
      { 'after.durable.term': 3 },
      { reason: 'STALE_SEQUENCE' },
      { reason: 'SESSION_EXPIRED' },
    ],
  ],
);
