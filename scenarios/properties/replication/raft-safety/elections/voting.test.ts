import { patched } from '../../../../testing/patch.ts';
import { SILENT, imageOf, partial, testCases } from '../../../testing/checker-cases.ts';

const request = (lastIndex: number, lastTerm: number, term = 5) => ({
  lastIndex,
  lastTerm,
  term,
  preVote: true,
});

testCases(
  "judges a pre-vote by the candidate's best request of the term",
  { sent: [request(3, 2)], term: 5 },
  (s, { checkers: { voting, images } }) => {
    for (const each of s.sent) {
      images[2] = patched(imageOf(2), {
        log: { baseIndex: each.lastIndex, baseTerm: each.lastTerm, length: 0 },
      });
      voting.onRequestSent(2, 1, partial(each));
    }
    voting.onPreVoteGranted(1, 2, s.term);
  },
  [
    [
      'seen one that ends at 3 with term 2',
      {},
      { 'sent.1': request(9, 1) },
      { 'sent.1': request(2, 2) },
      { sent: [request(4, 2, 4), request(3, 2)] },
    ],
    ['ends at 9 with term 1', { sent: [request(9, 1)] }],
    [
      SILENT,
      { 'sent.1': request(4, 2) },
      { 'sent.1': request(2, 3) },
      { 'sent.0.preVote': false },
      { term: 6 },
      { 'ctrl2.state': undefined },
    ],
  ],
);
