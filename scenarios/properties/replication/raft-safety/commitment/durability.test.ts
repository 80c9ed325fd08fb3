import type { Patch } from '../../../../testing/patch.ts';
import type { Image } from '../../../cluster.ts';
import { voters } from '../../../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../../../testing/checker-cases.ts';
import { raftSafety } from '../raft-safety.ts';

const lost = (...incarnations: number[]): Patch => ({
  'ctrl2.durable.incarnation': 9,
  lost: incarnations.map((incarnation) => ({ ...imageOf(1), incarnation })),
});
const grown = { 'after.configuration': { index: 4, members: voters(4) } };

testCases(
  'requires a new commit on the disks of a majority',
  { before: LEADING, after: { ...LEADING, commit: 3 }, lost: [] as Image[], 'ctrl3.durable.log.length': 1 },
  (s, { checkers: { durability } }) => {
    for (const image of s.lost) durability.onDiskLost(1, image);
    durability.checkCommit(0, s.before, s.after);
  },
  [
    [SILENT, {}, grown, lost(2, 5, 6, 7), lost(5, 2)],
    [
      'seen 1 voters',
      lost(5),
      { 'after.configuration.members.1.suffrage': 'learner' },
      { ...grown, ...lost() },
    ],
    [
      'at least 3 voters that hold it; seen 2',
      { ...grown, before: undefined },
      { ...grown, 'after.commit': 4 },
      { ...grown, 'before.configuration.index': 4 },
    ],
  ],
);

testCases(
  'requires the committed entries in every quorum that can still form',
  { 'ctrl2.durable.log.length': 1, 'ctrl3.durable.log.length': 1 },
  (s, bench) => {
    bench.checkers.durability.checkStillDurable(0);
    bench.commit(3, s.ctrl1.state);
    bench.checkers.durability.checkStillDurable(0);
  },
  [
    ['at most 1 voters without it; seen 2', {}],
    [
      SILENT,
      { 'ctrl2.durable.log.length': 2 },
      { 'ctrl2.durable': undefined },
      { 'ctrl2.durable.removed': true },
      { 'ctrl2.durable.incarnation': 9 },
      { 'ctrl1.state.durable.snapshot.configuration.members.1.suffrage': 'learner' },
    ],
  ],
);

const blank = { 'ctrl1.durable': undefined };
const request = { 'sent.kind': 'vote', 'sent.lastIndex': 4, 'sent.lastTerm': 2 };
const grant = { 'sent.kind': 'vote-response', 'sent.granted': true };

testCases(
  'compares each message with the disk of its sender',
  { sent: { kind: 'append-response', term: 2, success: true, index: 4 }, 'ctrl1.durable.vote': 0 },
  (s, bench) => {
    const monitor = bench.monitor(raftSafety(s.context));
    monitor.onStart?.(0, { kind: 'blank' });
    monitor.onSend?.(0, 1, partial(s.sent));
  },
  [
    [
      SILENT,
      {},
      request,
      { 'sent.index': 5, 'sent.success': false },
      { ...grant, 'ctrl1.durable.vote': 1 },
      { ...grant, 'sent.term': 1 },
      { ...request, ...blank, 'sent.preVote': true },
    ],
    ['seen a log up to 4, in term 2', { 'sent.index': 5 }],
    [['a term of at most 2', 'before they are durable'], { 'sent.term': 3 }],
    [
      ['nothing from a blank disk', 'seen a blank disk'],
      blank,
      { ...request, ...blank },
      { ...grant, ...blank },
    ],
    ['seen term 2 and vote', { ...request, 'sent.term': 1 }, { ...request, 'ctrl1.durable.vote': 1 }],
    [['seen term 2, vote ctrl1 on disk', 'votes twice'], grant],
    [['message-term', 'vote none on disk'], { ...grant, 'sent.term': 3, 'ctrl1.durable.vote': -1 }],
    ['message-term', { sent: { kind: 'vote-response', term: 3, preVote: true, granted: false } }],
  ],
);
