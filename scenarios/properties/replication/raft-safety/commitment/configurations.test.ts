import { configure, follower, noop, preparedDisk, voters, withEntries } from '../../../testing/builders.ts';
import { LEADING, SILENT, testCases } from '../../../testing/checker-cases.ts';

testCases(
  'allows a configuration to change one voter',
  { members: voters(4) },
  (s, { checkers: { configurations } }) => {
    configurations.restartFrom(0, s.ctrl1.durable, Infinity);
    configurations.onAppend(0, 1, 5, s.members);
  },
  [
    [
      SILENT,
      {},
      { members: voters(2) },
      { 'ctrl1.durable.snapshot.configuration.members': [] },
      { members: voters(5), 'members.4.suffrage': 'learner' },
    ],
    [
      'more than one voter',
      { members: voters(1) },
      { 'members.1.incarnation': 9 },
      { 'members.1.id': 9 },
      { 'members.1.suffrage': 'learner' },
    ],
  ],
);

testCases(
  'allows a step to commit one configuration and append the next',
  { commit: 2, agreed: configure(2, voters(4)) },
  (s, bench) => {
    const { configurations } = bench.checkers;
    configurations.restartFrom(0, withEntries(preparedDisk(0), configure(2, voters(4))), Infinity);
    configurations.onAppend(0, 1, 3, voters(3));
    bench.commit(s.commit, follower(0, withEntries(preparedDisk(0), s.agreed)));
    configurations.onRelease(0);
  },
  [
    [SILENT, {}],
    ['two uncommitted', { commit: 1 }, { agreed: noop(2) }, { 'agreed.members': voters(2) }],
  ],
);

testCases(
  "requires a commit in the leader's term before its configuration",
  { state: LEADING, 'state.configuration.index': 4 },
  (s, { checkers }) => checkers.configurations.checkLeaderAppend(0, s.state),
  [
    ['commit index at least 3', { 'state.commit': 2 }, { 'state.commit': 3, 'state.configuration.index': 3 }],
    [SILENT, { 'state.commit': 3 }, { 'state.durable.term': 3 }, { 'state.role.kind': 'follower' }],
  ],
);

testCases(
  'compares the active configuration with the disk, unless the disk is ahead',
  { state: LEADING },
  (s, { checkers: { configurations } }) => {
    configurations.restartFrom(0, s.ctrl1.durable, Infinity);
    configurations.checkActive(0, s.state);
  },
  [
    [SILENT, {}, { 'ctrl1.durable.log.entries.2': configure(2, voters(2)) }],
    ['not the latest', { 'state.configuration.index': 2 }, { 'state.configuration.members': voters(2) }],
  ],
);
