import { patched } from '../../testing/patch.ts';
import { voters } from '../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../testing/checker-cases.ts';
import { CommittedMembers } from './committed-members.ts';
import { JoinAtomicity, Reservations } from './join-atomicity.ts';
import { BLANK_DISK, joiningDisk } from './testing/disks.ts';

const RESERVATION = { cluster: 1, ticket: 4, join: 7, expiresAt: 10 };
const bound = { after: { cluster: 1, ticket: 4 } };
const unbound = { before: { cluster: 1, ticket: 4 }, after: {}, sizes: [4, 3] };

// `sizes` lists the numbers of members in the committed configurations. The fourth member is the joining node.
testCases(
  'judges each change of a reservation or binding',
  { now: 9, before: { reservation: RESERVATION }, after: { reservation: RESERVATION }, sizes: [4], vote: -1 },
  (s, { world, report }) => {
    const members = new CommittedMembers();
    for (const [index, size] of s.sizes.entries())
      members.recordState(1, patched(LEADING, { configuration: { index, members: voters(size) } }));
    const atomicity = new JoinAtomicity(world, report, members);
    atomicity.onDurable(3, undefined, joiningDisk({ reservation: RESERVATION }));
    const before = patched(joiningDisk(s.before), { 'raft.vote': s.vote });
    for (const checker of [atomicity, new Reservations(world, atomicity)]) {
      checker.onDurable(3, before, imageOf(3));
      checker.onDurable(3, before, joiningDisk(s.after));
    }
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
  (s, { world, report }) =>
    new JoinAtomicity(world, report, new CommittedMembers()).onConfirmation(3, partial(s.sent)),
  [
    [SILENT, {}, { 'sent.kind': 'join-bound', 'ctrl4.durable': BLANK_DISK }],
    ['its reservation before', { 'sent.cluster': 2 }, { 'sent.ticket': 5 }],
    ['its binding before', { 'sent.kind': 'join-bound', 'sent.ticket': 5 }],
  ],
);

testCases(
  'lets a disk vote in one cluster, under any of its tickets',
  { cluster: 2, incarnation: 4 + 2 ** 40 },
  (s, { world, report }) => {
    const atomicity = new JoinAtomicity(world, report, new CommittedMembers());
    atomicity.onMemberCommitted(1, { id: 3, incarnation: 4, suffrage: 'voter' }, true);
    atomicity.onMemberCommitted(s.cluster, { id: 3, incarnation: s.incarnation, suffrage: 'voter' }, true);
  },
  [
    ['votes in two clusters', {}],
    [SILENT, { cluster: 1 }, { incarnation: 5 }],
  ],
);
