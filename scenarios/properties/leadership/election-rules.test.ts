import { asLeader, voters } from '../testing/builders.ts';
import { BIT } from '../steps/step.ts';
import { FOLLOWER, HOLDS, LEADER, NOW, SKIPPED, logOf, testRule, to } from '../steps/testing/rule-cases.ts';

const VOTE = {
  kind: 'vote',
  term: 2,
  to: 1,
  incarnation: 2,
  preVote: false,
  transfer: false,
  lastIndex: 4,
  lastTerm: 2,
};
const GRANT = {
  kind: 'vote-response',
  term: 2,
  to: 1,
  incarnation: 2,
  preVote: false,
  granted: true,
  removedAt: 0,
};
const CANDIDATE = { kind: 'candidate', granted: [0] };
const NON_VOTER = { 'before.configuration.members.0.suffrage': 'nonvoter' };

testRule('pre-vote-changes-nothing', 'a pre-vote', { message: VOTE, 'message.preVote': true }, [
  [SKIPPED, { message: VOTE }],
  [HOLDS, { message: VOTE, 'message.term': 1 }, { message: VOTE, 'before.heardAt': NOW }],
  ['sets a timer', { set: 1 }],
  ['changes its state', { 'after.leader': 1 }],
]);

testRule(
  'stands-when-leader-is-silent',
  'a timeout',
  { 'before.heardAt': 800_000, 'after.leader': -1, sent: [to(1, 'hello'), to(1, 'vote')] },
  [
    [SKIPPED, { before: LEADER }, { 'before.durable.removed': true }],
    [HOLDS, { after: LEADER }, { ...NON_VOTER, sent: [] }],
    [HOLDS, { 'after.leader': 0 }, { 'sent.length': 1 }],
    ['only 199999 µs', { now: NOW - 1 }],
    ['still names a leader', { 'before.heardAt': 600_000, 'after.leader': 0 }],
    ['requests no pre-vote', { 'before.heardAt': 600_000, 'sent.length': 1 }],
  ],
);

testRule('campaigns-only-as-voter', 'a candidacy', { 'after.role': CANDIDATE }, [
  [SKIPPED, { 'before.role': CANDIDATE }, { before: LEADER, after: FOLLOWER }],
  ['was removed', { 'before.durable.removed': true }],
  ['not a voter', NON_VOTER, { 'before.durable.incarnation': 9 }],
]);

testRule(
  'candidacy-starts-alone',
  'a candidacy',
  { 'after.role': CANDIDATE, sent: [1, 2].map((node) => to(node, 'vote', { ...VOTE, to: node + 1 })) },
  [
    [SKIPPED, { after: LEADER }, { 'before.role': CANDIDATE, sent: [] }],
    [HOLDS, { 'before.role': CANDIDATE }],
    ['other than its own', { 'after.role.granted': [0, 1] }, { 'after.role.granted': [1] }],
    ['claims a transfer', { 'sent.0.message.transfer': true }],
    [HOLDS, { cause: 'timeout-now', 'sent.0.message.transfer': true }],
  ],
);

testRule(
  'votes-count-once',
  'the second of three votes',
  {
    message: GRANT,
    'before.configuration.members': voters(5),
    'before.role': CANDIDATE,
    'after.role.granted': [0, 1],
  },
  [
    [
      SKIPPED,
      { 'message.to': 9 },
      { 'message.removedAt': 1 },
      { 'message.granted': false, 'message.term': 3 },
    ],
    [
      HOLDS,
      { 'before.role.granted': [0, 2], after: LEADER },
      { 'message.granted': false, 'after.role.kind': 'follower' },
      { 'message.granted': false, 'after.role.granted': [0] },
      { 'before.role.kind': 'pre-candidate', 'message.preVote': true, 'message.term': 3 },
    ],
    [
      'that does not count',
      { before: FOLLOWER },
      { 'message.granted': false },
      { 'message.preVote': true },
      { 'message.term': 1 },
      { 'message.incarnation': 9 },
      { 'before.role.granted': [0, 1] },
    ],
    ['stays a candidate', { 'before.role.granted': [0, 2] }],
    ['vote of ctrl2 once', { 'after.role.granted': [0, 1, 1] }],
  ],
);

testRule(
  'leadership-starts-afresh',
  'a new leader',
  {
    after: asLeader(FOLLOWER, [0, 0, 0], { firstIndex: 5, electedAt: NOW }),
    'after.durable.log': logOf(1, 2, 2, 2),
    'after.role.progress.1.ackedRound': -1,
    'after.role.progress.2.ackedRound': -1,
    sent: [to(1, 'append'), to(2, 'append')],
  },
  [
    [SKIPPED, { 'after.role': CANDIDATE }, { before: LEADER, 'after.durable.term': 3 }],
    [HOLDS, { 'after.role.quorumSentAt': NOW, 'before.configuration.members': voters(1) }],
    ['without an entry', { 'after.role.firstIndex': 4 }, { 'after.durable.term': 3 }],
    ['quorum contact', { now: 1 }, { 'after.role.quorumSentAt': 0 }],
    ['without a message to ctrl2', { sent: [] }, { 'after.role.progress': [] }],
    [
      'ctrl3 has not sent',
      { 'after.role.progress.2.match': 1 },
      { 'after.role.progress.2.ackedSentAt': 0 },
      { 'after.role.progress.2.ackedRound': 0 },
    ],
  ],
);

testRule(
  'transfers-when-caught-up',
  'TimeoutNow',
  {
    before: LEADER,
    'before.role.transfer': { target: 1, announced: false },
    'after.role.progress.1.match': 4,
    'after.role.leaseForfeited': true,
    sent: [to(1, 'timeout-now')],
  },
  [
    [SKIPPED, { after: LEADER }],
    [
      HOLDS,
      { cause: 'transfer timer', 'before.role.transfer.announced': true },
      { cause: 'transfer timer', 'after.durable.log.length': 4, sent: [] },
    ],
    ['appends an entry', { 'after.durable.log.length': 4 }],
    ['keeps its lease', { 'after.role.leaseForfeited': false }],
    [HOLDS, { sent: [] }, { 'before.role.transfer.announced': true }],
    ['before it has the whole log', { 'after.role.progress.1.match': 3 }],
  ],
);

testRule(
  'election-timer-discipline',
  'an election timer',
  { cause: 'election timer', set: BIT.election, min: () => 200_000, max: () => 300_000 },
  [
    [SKIPPED, { set: BIT.beat }],
    [
      HOLDS,
      { cause: 'start' },
      { cause: 'vote', sent: [to(1, 'vote-response', { granted: true })] },
      { cause: 'append', 'after.heardAt': NOW },
      { cause: 'vote-response', 'after.role.kind': 'candidate' },
    ],
    [
      'postpones its election',
      { cause: 'vote', sent: [to(1, 'vote-response', { granted: false })] },
      { cause: 'append', 'after.heardAt': NOW - 1 },
    ],
    ['exactly 200000 µs', { max: () => 200_000 }],
  ],
);
