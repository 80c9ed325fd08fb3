import { inTerm, voters } from '../../../testing/builders.ts';
import { LEADING, SILENT, imageOf, testCases } from '../../../testing/checker-cases.ts';

testCases(
  'compares the term and vote of consecutive saves',
  { before: inTerm(imageOf(1), 2, 0), after: inTerm(imageOf(1), 2, 0) },
  (s, { checkers: { votes } }) => {
    votes.onSave(1, undefined, s.before);
    votes.onSave(1, s.before, s.after);
  },
  [
    [SILENT, {}, { 'before.vote': -1 }],
    ['term-vote-monotonic: ctrl2 has lost its vote', { 'after.vote': -1 }],
    ['vote-sound: ctrl2 votes twice', { 'before.vote': 2 }, { 'after.vote': 2 }],
  ],
);

testCases(
  'counts only the votes that voters have cast',
  { state: LEADING, votedFor: 0, terms: 2 },
  (s, { checkers: { votes } }) => {
    votes.onSave(0, undefined, inTerm(imageOf(0), 2, 0));
    for (let at = 0; at < s.terms; at += 1)
      votes.onSave(1, undefined, inTerm(imageOf(1), 2 + at, s.votedFor));
    votes.checkVotes(0, s.state, { kind: 'pre-candidate', granted: [0, 1] });
    votes.checkVotes(0, s.state, { kind: 'candidate', granted: [0, 1] });
    votes.checkMajority(0, s.state);
  },
  [
    [SILENT, {}],
    [['seen none in that term', 'elected-by-majority'], { terms: 0 }],
    [['seen its vote for ctrl3', 'elected-by-majority'], { votedFor: 2 }],
    [
      ['not a voter', 'not a voter', 'elected-by-majority'],
      { 'state.configuration.members.1.suffrage': 'learner' },
    ],
    [['not a voter', 'not a voter'], { 'state.configuration.members': voters(1) }],
  ],
);
