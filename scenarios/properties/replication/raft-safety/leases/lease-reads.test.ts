import { patched } from '../../../../testing/patch.ts';
import { voters } from '../../../testing/builders.ts';
import { LEADING, LEASE, SILENT, partial, testCases } from '../../../testing/checker-cases.ts';

const leased = patched(LEADING, { commit: 3, 'role.quorumSentAt': 0 });
const read = { request: 7, round: 0 };
const unconfirmed = { 'after.role.round': 6, 'after.role.reads': [read, { request: 8, round: 6 }] };
const waited = { input: null, 'before.commit': 2, 'before.role.reads': [read] };
const reconfigured = { ...waited, 'after.configuration.index': 4 };
const acknowledged = {
  ...reconfigured,
  input: { kind: 'receive', from: 2, message: { kind: 'append-response', sentAt: 1 } },
};

testCases(
  'requires a valid lease for a read that no round confirms',
  { now: LEASE, before: leased, after: leased, input: { kind: 'request', body: { kind: 'read' } } },
  (s, { checkers }) => checkers.leaseReads.onReadsChange(0, s.before, s.after, partial(s.input)),
  [
    [
      'ended 0 µs ago',
      {},
      waited,
      unconfirmed,
      {
        ...unconfirmed,
        'before.role.reads': [
          { request: 7, round: -1 },
          { request: 6, round: 0 },
        ],
      },
      { ...acknowledged, 'input.message.sentAt': 0 },
    ],
    [
      SILENT,
      { now: LEASE - 1 },
      { 'after.commit': 2 },
      { 'after.role.round': 6 },
      { 'input.body.kind': 'command' },
      { input: { kind: 'timer' } },
      { 'after.configuration.members': voters(1) },
      { ...waited, 'before.commit': 3 },
      { ...waited, 'before.role.reads': [] },
      { ...unconfirmed, 'before.role.reads': [read] },
      acknowledged,
      { ...reconfigured, 'before.role.progress.1.ackedSentAt': 1 },
    ],
    [
      'seen no lease',
      { 'before.role.leaseForfeited': true },
      { 'after.role.quorumSentAt': -1 },
      reconfigured,
      { ...acknowledged, 'input.from': 3 },
      { ...acknowledged, 'input.message.kind': 'append' },
      { ...acknowledged, 'before.configuration.members.2.suffrage': 'learner' },
    ],
    ['set to read-index', { now: 0, 'after.fixed.options.reads': 'read-index' }],
  ],
);
