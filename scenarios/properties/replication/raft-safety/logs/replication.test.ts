import { patched } from '../../../../testing/patch.ts';
import { follower, openSession, peer, preparedDisk, put, withEntries } from '../../../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../../../testing/checker-cases.ts';

testCases(
  "checks a change of a peer's progress",
  { state: LEADING, progress: peer(2, 4) },
  (s, { checkers }) =>
    checkers.replication.onProgressChange(
      0,
      partial(LEADING.role),
      partial(patched(LEADING.role, { 'progress.1': s.progress, 'progress.2': peer(3, 2) })),
      s.state,
    ),
  [
    [
      SILENT,
      {},
      { progress: peer(9, 0) },
      { 'progress.inflight': [5, 6, 7, 8] },
      { 'state.durable.log.baseIndex': 5 },
    ],
    ['index-order', { progress: peer(9, 5) }, { 'progress.next': 4 }],
    [['index-order', 'match-monotonic'], { progress: peer(9, -1) }],
    ['as in flight', { 'progress.inflight': [4] }],
    ['5 appends', { 'progress.inflight': [5, 6, 7, 8, 9] }],
    ['seen term 2 there, in term 1', { 'ctrl2.durable.term': 1 }],
    ['an entry of term 1 at 4', { 'state.durable.log.baseIndex': 4 }],
    ['a log that ends at 3', { 'ctrl2.durable.log.length': 2, 'state.durable.log.baseIndex': 5 }],
  ],
);

testCases(
  'checks the match indices at an election and at a truncation',
  { 'ctrl2.durable': preparedDisk(1) },
  (s, { checkers: { replication } }) => {
    const { state } = s.ctrl1;
    if (state.role.kind === 'leader') replication.onElection(0, state, state.role);
    replication.onTruncation(1);
  },
  [
    [['match-index-sound', 'match-index-sound'], {}],
    [
      SILENT,
      { 'ctrl1.state.role.progress.1.match': 0 },
      { 'ctrl1.state.role.progress.1': undefined },
      { 'ctrl1.state.role': { kind: 'follower' } },
    ],
  ],
);

const sessions = { entries: [openSession(2), openSession(2)] };

testCases(
  "finds a second entry for a client's retry",
  {
    entries: [put(2, 1, 1), put(2, 1, 1)],
    proposals: [2, 3].map((index) => ({ index, kind: 'command', client: 0 })),
  },
  (s, { checkers }) =>
    checkers.replication.checkLimits(
      0,
      follower(0, withEntries(preparedDisk(0), ...s.entries)),
      partial({ proposals: s.proposals, reads: [] }),
      0,
    ),
  [
    ['one entry, at 2; seen another one at 3', {}, sessions],
    [
      SILENT,
      { 'proposals.0.kind': 'change' },
      { 'proposals.0.index': 1 },
      { 'entries.0.session': 3 },
      { 'entries.0.sequence': 3 },
      { 'entries.0.session': 0, 'entries.1.session': 0 },
      { ...sessions, 'proposals.0.client': 1 },
      { ...sessions, 'proposals.0.client': undefined, 'proposals.1.client': undefined },
    ],
  ],
);
