import { patched } from '../../../../testing/patch.ts';
import { inTerm, preparedDisk } from '../../../testing/builders.ts';
import { LEADING, SILENT, testCases } from '../../../testing/checker-cases.ts';
import { recordCommit } from '../commits.ts';

// Entries 2 and 3 are committed in term 2, and entry 4 in term 4.
testCases(
  'requires exactly the entries that were committed in lower terms',
  { 'ctrl1.state.durable.term': 4, 'ctrl1.state.durable.log.length': 2 },
  (s, bench) => {
    const { logs, committed } = bench.checkers;
    bench.commit(3);
    committed.onCommit(1, 3, 4, patched(LEADING, { 'durable.term': 4 }));
    logs.onElection(0, s.ctrl1.state);
  },
  [
    [SILENT, {}, { 'ctrl1.state.durable': inTerm(preparedDisk(0), 2) }],
    ['term 2 at 3; seen a log that ends at 2', { 'ctrl1.state.durable.log.length': 1 }],
    ['seen one of term 1', { 'ctrl1.state.durable.log.entries.1.term': 1 }],
    ['term 2 at 4', { 'ctrl1.state.durable.term': 5 }],
  ],
);

testCases(
  'requires a new commit in the log of a leader of a later term',
  { 'ctrl2.state': patched(LEADING, { 'durable.term': 3, 'durable.log.length': 1 }) },
  (_, bench) => {
    bench.commit(1);
    recordCommit(bench.checkers, 0, LEADING, { ...LEADING, commit: 3 });
  },
  [
    ['ctrl2 leads term 3 without the entry committed at 3', {}],
    [
      SILENT,
      { 'ctrl2.state.durable.term': 2 },
      { 'ctrl2.state.durable.log.length': 2 },
      { 'ctrl2.state.role.kind': 'follower' },
    ],
  ],
);
