import { follower } from '../../../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../../../testing/checker-cases.ts';

testCases(
  'names the right leader and the wrong one',
  { state: { ...follower(1, imageOf(1)), leader: 0 }, to: 0, response: { term: 2, sentAt: 0 } },
  (s, { checkers: { knownLeaders } }) => {
    knownLeaders.checkBelief(0, LEADING);
    knownLeaders.checkBelief(1, s.state);
    knownLeaders.checkResponse(1, s.to, partial(s.response));
  },
  [
    [SILENT, {}, { 'state.leader': -1 }, { to: 2, 'response.sentAt': -1 }, { to: 2, 'response.term': 1 }],
    ['Expected ctrl1; seen ctrl3 [2]', { 'state.leader': 2 }],
    ['it does not lead; seen itself', { 'state.leader': 1 }],
    ['Expected itself; seen ctrl1 [0]', { 'state.role.kind': 'leader' }],
    ['Expected itself; seen no leader []', { 'state.role.kind': 'leader', 'state.leader': -1 }],
    ['an echo only to ctrl1', { to: 2 }],
  ],
);
