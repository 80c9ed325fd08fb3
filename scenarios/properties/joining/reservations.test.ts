import { patched } from '../../testing/patch.ts';
import { voters } from '../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../testing/checker-cases.ts';
import { JoinAtomicity } from './join-atomicity.ts';
import { BLANK_DISK, joiningDisk } from './testing/disks.ts';

const RESERVATION = { cluster: 1, ticket: 4, join: 7, expiresAt: 10 };
const bound = { after: { cluster: 1, ticket: 4 } };
const unbound = { before: { cluster: 1, ticket: 4 }, after: {}, sizes: [4, 3] };

// `sizes` lists the numbers of members in the committed configurations. The fourth member is the joining node.
testCases(
  'judges each change of a reservation or binding',
  { now: 9, before: { reservation: RESERVATION }, after: { reservation: RESERVATION }, sizes: [4], vote: -1 },
  (s, bench) => {
    const atomicity = bench.checker(JoinAtomicity);
    for (const [index, size] of s.sizes.entries())
      atomicity.members.recordState(1, patched(LEADING, { configuration: { index, members: voters(size) } }));
    atomicity.onDurable(3, undefined, joiningDisk({ reservation: RESERVATION }));
    const before = patched(joiningDisk(s.before), { 'raft.vote': s.vote });
    for (const after of [imageOf(3), joiningDisk(s.after)]) atomicity.onDurable(3, before, after);
  },
  [
    [
      SILENT,
      {},
      bound,
      unbound,
      { 'after.reservation.expiresAt': 20 },
      { now: 10, after: {} },
      { now: 10, 'after.reservation.ticket': 5 },
      { 'after.reservation.ticket': 5, 'after.reservation.join': 8 },
      { ...unbound, ...bound },
    ],
    ['reserved for a second cluster', { 'after.reservation.cluster': 2, 'after.reservation.ticket': 5 }],
    ['one ticket to two clusters', { now: 10, 'after.reservation.cluster': 2 }],
    ['that of an earlier join', { 'after.reservation.ticket': 5 }],
    ['not released', { after: {} }],
    ['asked to 0 µs after', { ...bound, now: 10 }],
    ['seen cluster 1, ticket 5', { ...bound, 'before.reservation.ticket': 5 }],
    ['seen cluster 2, ticket 4', { ...bound, 'before.reservation.cluster': 2 }],
    [
      ['a second time', 'seen none'],
      { ...bound, before: { cluster: 1, ticket: 5 } },
      { ...bound, before: { cluster: 2, ticket: 4 } },
    ],
    ['in which it has voted', { ...unbound, 'before.voted': true }, { ...unbound, vote: 0 }],
    ['has not removed it', { ...unbound, sizes: [4] }, { ...unbound, sizes: [3] }],
  ],
);

testCases(
  'compares a confirmation with the disk',
  {
    'ctrl4.durable': joiningDisk({ reservation: RESERVATION }),
    sent: { kind: 'join-reserved', cluster: 1, ticket: 4 },
  },
  (s, bench) => bench.checker(JoinAtomicity).onSend(3, 0, partial(s.sent)),
  [
    [SILENT, {}, { 'sent.kind': 'join-bound', 'ctrl4.durable': BLANK_DISK }],
    ['its reservation before', { 'sent.cluster': 2 }, { 'sent.ticket': 5 }],
    ['its binding before', { 'sent.kind': 'join-bound', 'sent.ticket': 5 }],
  ],
);

testCases(
  'lets a disk vote in one cluster, under any of its tickets',
  { cluster: 2, incarnation: 4 + 2 ** 40 },
  (s, bench) => {
    const atomicity = bench.checker(JoinAtomicity);
    for (const { cluster, incarnation } of [{ cluster: 1, incarnation: 4 }, s]) {
      const raft = patched(LEADING, { 'configuration.members': [{ id: 3, incarnation, suffrage: 'voter' }] });
      atomicity.onStep(3, undefined, partial({ raft, cluster }));
    }
  },
  [
    ['votes in two clusters', {}],
    [SILENT, { cluster: 1 }, { incarnation: 5 }],
  ],
);
