import { configure, follower, voters } from '../testing/builders.ts';
import { LEADING, LEASE, SILENT, imageOf, testCases } from '../testing/checker-cases.ts';
import { LeaseCoverage } from './lease-coverage.ts';
import { patched } from '../../testing/patch.ts';

const guarded = { 'ctrl2.state.heardAt': 1 };
const rival = { ...guarded, 'ctrl3.durable.log.entries.2': configure(2, voters(3).slice(2)) };

testCases(
  'requires a guarded voter in every quorum that can elect a leader',
  { now: 9, commit: 3, 'ctrl1.state.role.quorumSentAt': 0 },
  (s, { world, report }) => {
    const coverage = new LeaseCoverage(
      patched(s.context, { 'options.heartbeatTimeout': LEASE - 1 }),
      world,
      report,
    );
    // A new configuration has all leaders checked, so the leader appears only afterwards.
    world.node(0).state = undefined;
    for (const commit of [s.commit, 1]) coverage.onCommit({ ...LEADING, commit });
    coverage.onConfiguration(0, LEADING.configuration);
    coverage.onConfiguration(2, follower(2, s.ctrl3.durable).configuration);
    world.node(0).state = s.ctrl1.state;
    coverage.check(0, s.ctrl1.state);
  },
  [
    [
      `in ${LEASE - 9} µs; seen guards end: ctrl2 1 µs before it, ctrl3 1 µs before it [`,
      {},
      { 'ctrl1.state.configuration.members.3': { id: 3, suffrage: 'learner' } },
    ],
    ['ctrl4 is down', { 'ctrl1.state.configuration.members': voters(4).slice(1) }],
    [
      'ctrl4 0 µs after it',
      { 'ctrl1.state.configuration.members': voters(4).slice(1), 'ctrl4.state': follower(3, imageOf(3), 1) },
    ],
    [
      SILENT,
      guarded,
      { now: LEASE },
      { 'ctrl2.ppm': 501 },
      { 'ctrl2.state': undefined },
      { 'ctrl2.state.durable.removed': true },
      { 'ctrl1.state.configuration.members.1.suffrage': 'learner' },
      { ...rival, 'ctrl3.durable.log.entries.1.term': 1 },
    ],
    ['a majority of {ctrl3}', rival],
  ],
);
