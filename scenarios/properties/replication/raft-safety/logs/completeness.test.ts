import { patched } from '../../../../testing/patch.ts';
import { inTerm, preparedDisk } from '../../../testing/builders.ts';
import { LEADING, SILENT, testCases } from '../../../testing/checker-cases.ts';

// Entries 2 and 3 are committed in term 2, and entry 4 in term 4.
testCases(
  'requires exactly the entries that were committed in lower terms',
  { 'ctrl1.state.durable.term': 4, 'ctrl1.state.durable.log.length': 2 },
  (s, bench) => {
    const { logs, committed } = bench.checkers;
    bench.commit(3);
    committed.onCommit(1, 3, 4, patched(LEADING, { 'durable.term': 4 }));
    logs.onElection(0, s.ctrl1.state);
    logs.checkNewerLeaders(4, [3, 0]);
  },
  [
    [SILENT, {}, { 'ctrl1.state.durable': inTerm(preparedDisk(0), 2) }],
    ['term 2 at 3; seen a log that ends at 2', { 'ctrl1.state.durable.log.length': 1 }],
    ['seen one of term 1', { 'ctrl1.state.durable.log.entries.1.term': 1 }],
    [['term 2 at 4', 'term 2 at 4'], { 'ctrl1.state.durable.term': 5 }],
    ['term 2 at 4', { 'ctrl1.state.durable.term': 5, 'ctrl1.state.role.kind': 'follower' }],
  ],
);
