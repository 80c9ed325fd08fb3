import { SECOND } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import { LEADING, partial, testCases } from '../../testing/checker-cases.ts';
import { Convergence } from './convergence.ts';

const STATE = {
  raft: LEADING,
  status: {
    view: null,
    leaderReport: null,
    peers: [{ delay: 5_000 }, undefined, { online: true, delay: 5_000 }, { delay: 5_001 }],
  },
};
const OWN = 'ctrl2.state.status';
const late = { correctAt: 4_100_000 };
const measured = (ms: number) => [`statusConvergenceMs = ${ms};`, `checkedConvergenceMs = ${ms};`];
const ACCURATE = ['statusAccuracy = 10/10', 'statusPromised = 1/1'];
const wrong = (text: string, ...more: string[]) => [
  'statusPromised = 1/1',
  text,
  ...measured(3_100),
  ...more,
  'statusAccuracy = 9/10',
];

// For ctrl2, ctrl3 is offline from 1 s on, so ten observations per second count from 4 s on.
testCases(
  'measures and checks the time until a list is correct',
  {
    'ctrl1.state': STATE,
    'ctrl2.state': STATE,
    truths: [
      { online: true, reference: 0, since: 0 },
      { online: false, reference: 0, since: SECOND },
    ],
    correctAt: 2 * SECOND,
    endAt: 5 * SECOND,
    isBoundChecked: true,
    isAccuracyChecked: true,
  },
  (s, bench) => {
    const { world, report } = bench;
    let current: object | undefined;
    const truth = {
      leader: { node: -1 },
      of: (a: number, b: number) => (a === 1 && b === 2 ? current : undefined),
    };
    const convergence = new Convergence(
      s.context,
      world,
      report,
      partial(truth),
      s.isBoundChecked,
      s.isAccuracyChecked,
    );
    for (current of s.truths) convergence.onTruthChange();
    convergence.onTruthChange();
    bench.runUntil(s.correctAt, () => convergence.wake());
    world.node(1).state = patched(s.ctrl2.state, { 'status.peers.2.online': false });
    convergence.check(1, 2);
    bench.runUntil(s.endAt, () => convergence.wake());
    convergence.end();
  },
  [
    [[...measured(1_000), ...ACCURATE], {}, { 'truths.0.reference': 1 }],
    [[...measured(0), ...ACCURATE], { correctAt: 0 }],
    [[...measured(1_000), 'lostLeaderMs = 1000;', ...ACCURATE], { 'truths.1.reference': 1 }],
    [ACCURATE, { 'truths.0.online': undefined }, { 'truths.0.online': false }],
    [
      wrong(
        'for 3000000 µs. Expected offline, with ctrl1 as leader in reach; seen online without a status; its own evidence says online [2,0]',
      ),
      late,
    ],
    [
      wrong('by the status from ctrl1'),
      { ...late, [`${OWN}.leaderReport`]: { from: 0, view: { online: [] } } },
    ],
    [
      wrong(
        'by its own evidence; seen online without a status; its own evidence says online [2]',
        'lostLeaderMs',
      ),
      { ...late, 'truths.1.reference': 1 },
    ],
    [wrong('says online [2]', 'lostLeaderMs'), { ...late, 'truths.1.reference': 2 }],
    [
      ['statusAccuracy = 9/10', 'statusPromised = 0/1'],
      { ...late, [`${OWN}.peers.2.delay`]: 5_001 },
      { ...late, [`${OWN}.peers.0.delay`]: 5_001 },
      { ...late, 'ctrl1.state.status.peers.2.delay': 5_001 },
      { ...late, [`${OWN}.leaderReport`]: { from: 3, view: { online: [] } } },
    ],
    [
      ['statusConvergenceMs', '= 9989/10000', 'lists-are-right'],
      { isBoundChecked: false, correctAt: 5_100_000, endAt: 1_004 * SECOND },
    ],
    [
      ['statusConvergenceMs', 'statusAccuracy'],
      { isBoundChecked: false, correctAt: 5 * SECOND, endAt: 1_004 * SECOND },
      { isBoundChecked: false, isAccuracyChecked: false, correctAt: 9 * SECOND, endAt: 1_004 * SECOND },
    ],
    [
      'statusAccuracy',
      {
        isBoundChecked: false,
        correctAt: 9 * SECOND,
        endAt: 2_000 * SECOND,
        [`${OWN}.peers.2.delay`]: 5_001,
      },
    ],
  ],
);
