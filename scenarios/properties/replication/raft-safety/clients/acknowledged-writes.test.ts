import type { Image } from '../../../cluster.ts';
import { configure, voters } from '../../../testing/builders.ts';
import { SILENT, imageOf, partial, testCases } from '../../../testing/checker-cases.ts';
import { AcknowledgedWrites } from './acknowledged-writes.ts';

const shrunk = { 'ctrl1.durable.log.entries.2': configure(2, voters(1)) };
const removed = (node: number): Image => ({ ...imageOf(node), removed: true });
const MEMBERS = 'ctrl1.state.durable.snapshot.configuration.members';

testCases(
  'explains which writes are lost, and why',
  { indices: [3, 3], 'ctrl2.durable': undefined, 'ctrl3.durable.incarnation': 9 },
  (s, bench) => {
    bench.commit(4, s.ctrl1.state);
    const writes = new AcknowledgedWrites(bench.checkers);
    for (const index of s.indices) writes.record(partial({ session: index, sequence: 1 }), index);
    writes.check();
  },
  [
    [SILENT, { indices: [] }, { 'ctrl2.durable': imageOf(1) }, shrunk],
    [
      '1 acknowledged write can no longer be served, because ctrl1 is not a majority: the disks of ctrl2 and ctrl3 were lost.',
      {},
      { 'ctrl1.durable.snapshot.configuration.members': voters(1) },
      { 'ctrl1.durable.log.entries.2': configure(2, voters(2)) },
    ],
    ['2 acknowledged writes are lost', { indices: [4, 3], 'ctrl1.durable.log.length': 2 }],
    ['1 acknowledged write is lost', { 'ctrl1.durable': undefined }],
    ['seen none', { 'ctrl1.durable.removed': true }],
    [
      'the disk of ctrl3 was lost',
      { 'ctrl2.durable': removed(1), 'ctrl2.durable.log.entries.2': configure(2, voters(1)) },
    ],
    ['too many members believe', { 'ctrl2.durable': removed(1), 'ctrl3.durable': removed(2) }],
    ['ctrl1 and ctrl2 are not a majority', { [MEMBERS]: voters(4), 'ctrl2.durable': imageOf(1) }],
    [
      '2 of the voters ctrl1 and ctrl3 with their data; seen ctrl1 [',
      { [`${MEMBERS}.1.suffrage`]: 'learner', 'ctrl2.durable': imageOf(1) },
    ],
  ],
);
