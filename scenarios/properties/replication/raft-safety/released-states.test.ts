import { patched } from '../../../testing/patch.ts';
import { follower } from '../../testing/builders.ts';
import { LEADING, SILENT, testCases } from '../../testing/checker-cases.ts';
import { checkStep } from './released-states.ts';

const FOLLOWER = follower(0, LEADING.durable);
const following = { before: FOLLOWER, after: FOLLOWER };

testCases(
  'notices each part of the state that a step changes alone',
  { before: LEADING, after: LEADING, input: null },
  (s, bench) => {
    const { checkers } = bench;
    bench.commit(1);
    checkers.configurations.restartFrom(0, LEADING.durable, Infinity);
    checkers.knownLeaders.checkBelief(2, patched(FOLLOWER, { leader: 1, 'durable.term': 9 }));
    checkStep(checkers, 0, s.before, s.after, s.input);
  },
  [
    [
      SILENT,
      {},
      { ...following, 'after.role': { kind: 'pre-candidate', granted: [0] } },
      { 'after.durable.vote': 0 },
    ],
    ['leader-belief', { 'after.leader': 1 }, { 'after.role': FOLLOWER.role }, { 'after.durable.term': 9 }],
    ['not the latest', { 'after.configuration.index': 2 }],
    ['elected-by-majority', { 'after.durable.term': 3, 'after.role.progress': [] }],
    ['5 reads', { 'after.role.reads.length': 5 }],
    ['5 proposals', { 'after.role.proposals.length': 5 }],
    ['quorum contact', { 'after.role.quorumSentAt': 0 }],
    [
      'no candidate requested',
      { 'after.durable.vote': 1 },
      { 'after.durable.vote': 1, input: { kind: 'receive', from: 2, message: { kind: 'vote' } } },
      { 'after.durable.vote': 1, input: { kind: 'receive', from: 1, message: { kind: 'append' } } },
    ],
    ['index-order', { 'after.durable.log.baseIndex': 2 }],
    [['commit index of ctrl1 has decreased', 'index-order'], { ...following, 'after.commit': 0 }],
    ['commit-own-term', { after: FOLLOWER, 'after.commit': 2 }],
    [SILENT, { after: FOLLOWER, 'after.commit': 2, 'after.durable.term': 3 }],
  ],
);
