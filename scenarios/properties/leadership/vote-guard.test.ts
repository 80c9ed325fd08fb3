import { follower, inTerm, withImage } from '../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../testing/checker-cases.ts';
import { VoteGuard } from './vote-guard.ts';

const VOTER = follower(1, imageOf(1));
const transfer = { 'input.message.transfer': true };
const campaign = { input: { kind: 'timer' }, 'after.role.kind': 'pre-candidate' };
const loyal = { now: 200_000, 'before.fixed.options.voteGuard': 'known-leader', 'before.leader': 0 };
const preVote = { input: null, sent: { kind: 'vote-response', preVote: true, granted: true } };

testCases(
  'forbids votes until the guard expires',
  {
    now: 199_999,
    restarts: false,
    before: VOTER,
    after: withImage(VOTER, inTerm(imageOf(1), 3, 2)),
    sent: { kind: 'timeout-now', term: 2 },
    input: { kind: 'receive', from: 2, message: { kind: 'vote' } },
  },
  (s, { world, report }) => {
    const guard = new VoteGuard(s.context, world, report);
    if (s.restarts) guard.onStart(1);
    guard.onSend(1, 2, partial(s.sent));
    guard.onVoteChange(1, s.before, s.after, partial(s.input));
  },
  [
    [
      'seen a vote for ctrl3 [2]',
      {},
      { 'before.durable.vote': 2 },
      { ...transfer, 'sent.term': 3 },
      { ...transfer, 'before.durable.term': 3, 'before.leader': 0 },
    ],
    ['for 8 µs more', { 'before.heardAt': 7 }, { before: LEADING, 'before.role.quorumSentAt': 7 }],
    ['for 200000 µs more', { restarts: true }],
    [
      SILENT,
      { now: 200_000 },
      transfer,
      { ...transfer, 'before.durable.term': 3, 'before.leader': -1 },
      { input: { kind: 'request' } },
      { 'input.from': 0 },
      { 'input.message.preVote': true },
      { 'input.message.kind': 'append' },
      { 'before.durable.vote': 2, 'before.durable.term': 3 },
    ],
    ['seen its own vote for ctrl2 []', campaign],
    [SILENT, { input: { kind: 'timer' } }, { ...campaign, 'before.role.kind': 'candidate' }],
    ['while it knows ctrl1', loyal],
    [
      SILENT,
      { ...loyal, ...campaign },
      { ...loyal, 'before.leader': 2 },
      { ...loyal, 'before.leader': -1 },
      { now: 200_000, 'before.leader': 0 },
    ],
    ['seen a pre-vote', preVote],
    [
      SILENT,
      { ...preVote, 'sent.granted': false },
      { ...preVote, 'sent.preVote': false },
      { ...preVote, 'ctrl2.state': undefined },
    ],
  ],
);
