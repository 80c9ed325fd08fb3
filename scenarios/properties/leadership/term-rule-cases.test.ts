import { voters } from '../testing/builders.ts';
import { FOLLOWER, HOLDS, LEADER, NOW, SKIPPED, testRule, to } from '../steps/testing/rule-cases.ts';

const changed = { 'after.commit': 2 };
const response = { kind: 'vote-response', term: 3, to: 1, incarnation: 2, removedAt: 0 };

testRule('role-transitions', 'a new leader', { 'before.role.kind': 'candidate', after: LEADER }, [
  ['leads the term of its election', { 'after.durable.term': 3 }],
  ['only a single voter', { before: FOLLOWER }],
  ['leads a new term', { before: FOLLOWER, 'before.configuration.members': voters(1) }],
]);

testRule(
  'follows-later-terms',
  'the messages to a candidate',
  { 'before.role.kind': 'candidate', message: response, 'after.durable.term': 3 },
  [
    [
      HOLDS,
      { 'message.preVote': true },
      { 'message.granted': true },
      { 'after.durable.term': 2, 'after.durable.removed': true },
      { 'message.kind': 'vote', now: 200_000 },
      { 'message.kind': 'vote', 'message.transfer': true, now: 0 },
    ],
    [
      SKIPPED,
      { 'message.removedAt': 4 },
      { 'message.to': 9 },
      { 'message.incarnation': 9 },
      { 'before.durable.removed': true },
      { before: FOLLOWER },
      { before: FOLLOWER, 'message.kind': 'append-response' },
      { 'message.kind': 'vote', now: 199_999 },
      { 'message.kind': 'vote', 'message.transfer': true, 'message.term': 4, now: 0 },
    ],
    [
      'does not follow it',
      { message: { kind: 'snapshot', term: 2, to: 1 }, 'before.leader': 1 },
      { 'message.kind': 'append', before: FOLLOWER },
    ],
  ],
);

testRule('terms-rise-for-a-reason', 'a new term', { message: response, 'after.durable.term': 3 }, [
  [HOLDS, { 'message.preVote': true }, { 'message.granted': true }, { 'message.kind': 'vote' }],
  ['does not name', { message: undefined }, { message: { kind: 'hello' } }, { 'message.term': 4 }],
  [
    'only a pre-vote',
    { 'message.kind': 'vote', 'message.preVote': true },
    { 'message.preVote': true, 'message.granted': true },
  ],
]);

testRule(
  'heeds-only-members',
  'a response of a later term',
  { before: LEADER, message: { kind: 'append-response', term: 3, incarnation: 9 } },
  [
    [SKIPPED, { before: FOLLOWER }, { 'message.term': 2 }],
    ['not a member', { 'after.durable.term': 3 }],
  ],
);

testRule(
  'tells-stale-leaders',
  'an append of an earlier term',
  { message: { kind: 'append', term: 1, to: 1 }, sent: [to(1, 'append-response', { term: 2 })] },
  [
    ['does not refuse', { 'sent.0.message.success': true }, { 'sent.0.message.term': 1 }],
    ['changes its state', changed],
    [SKIPPED, { 'message.to': 9 }],
  ],
);

testRule(
  'ignores-other-incarnations',
  'a response from an old disk',
  { before: LEADER, message: { kind: 'append-response', term: 2, incarnation: 9 } },
  [
    [SKIPPED, { 'message.term': 3 }, { 'message.incarnation': 2 }, { before: FOLLOWER }],
    ['acts on', changed, { sent: [to(1, 'append')] }, { ...changed, message: { kind: 'vote', to: 9 } }],
  ],
);

testRule(
  'removed-members-are-silent',
  'a step after the removal',
  { 'before.durable.removed': true, sent: [to(1, 'hello')] },
  [['takes part', changed, { 'sent.1': to(1, 'vote') }]],
);

testRule(
  'contact-is-with-the-leader',
  'the time of contact',
  { message: { kind: 'append', term: 2, to: 1 }, 'after.heardAt': NOW },
  [
    [
      'does not record',
      { 'after.heardAt': 0 },
      { 'after.heardAt': 0, 'message.kind': 'snapshot' },
      { 'after.heardAt': 0, message: undefined, cause: 'start' },
    ],
    ['without having heard', { 'message.kind': 'vote' }, { 'message.term': 1 }],
  ],
);
