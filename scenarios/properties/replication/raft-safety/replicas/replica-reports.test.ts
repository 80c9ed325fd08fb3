import { patched } from '../../../../testing/patch.ts';
import {
  follower,
  machineWith,
  noop,
  openSession,
  preparedDisk,
  voters,
  withEntries,
} from '../../../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../../../testing/checker-cases.ts';

const SESSIONS = [2, 3].map((id) => ({ id, sequence: 0, usedAt: id }));
const STATE = { ...preparedDisk(0).snapshot, index: 4, term: 2, sessions: SESSIONS };
const DIFFERENCE =
  'Expected sessions {3: number 0 at 3}; seen sessions {3: number 0 at 3, returned {"kind":"put"}}';

testCases(
  'describes how a snapshot and a state machine differ from the committed log',
  { state: STATE, previous: { index: 1 } },
  (s, bench) => {
    const { replicas } = bench.checkers;
    bench.commit(4, follower(0, withEntries(preparedDisk(0), openSession(2), openSession(2), noop(2))));
    replicas.checkSnapshot(0, partial(s.previous), partial(s.state));
    replicas.onRelease(0);
    replicas.checkApplied(0, LEADING, patched(LEADING, { replica: { ...s.state, applied: s.state.index } }));
  },
  [
    [SILENT, {}, { 'previous.index': 4 }, { 'state.index': 0, previous: undefined }],
    ['an older one', { 'previous.index': 5 }],
    [['no node has committed', 'no node has committed'], { 'state.index': 5 }],
    ['in term 2; seen values [], 0 changes of status, in term 1', { 'state.term': 1 }],
    [
      [
        'snapshot-fold: The snapshot of ctrl1 at 4 is not what the committed log produces. Expected values []',
        'state-digest: The replicated state of ctrl1 at 4 is not what the committed log produces. Expected values []',
      ],
      { 'state.machine': machineWith(7) },
    ],
    [
      ['in term 1; seen values [7]', 'of status; seen values [7]'],
      { state: preparedDisk(0).snapshot, 'state.machine': machineWith(7) },
    ],
    [[DIFFERENCE, DIFFERENCE], { 'state.sessions.1.result': { kind: 'put' } }],
    [
      ['Expected sessions {}; seen sessions {3: number 0 at 3}', 'seen sessions {3: number 0 at 3}'],
      { 'state.index': 2 },
    ],
    ['set at 2 [', { 'state.configuration.index': 2 }],
    ['seen {ctrl1, ctrl2}', { 'state.configuration.members': voters(2) }],
    ['set at 1, 1 removed', { 'state.configuration.removed': [{ id: 3, incarnation: 4 }] }],
  ],
);
