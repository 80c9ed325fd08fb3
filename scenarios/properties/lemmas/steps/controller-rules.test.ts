import { expect, it } from 'vitest';
import { CONTROLLER_RULES } from './controller-rules.ts';
import { FOLLOWER, HOLDS, LEADER, NOW, SKIPPED, stepOf, testRule, to } from './testing/rule-cases.ts';

const PEERS = {
  'was.status.peers': [undefined, { incarnation: 2, heardSentAt: 5, provenAt: 5, online: true }],
};
const JOB = 'membership.joining.leading.job';
const TARGET = 'membership.joining.target.durable';
const BOOTSTRAP = 'membership.bootstrap';
const OPERATIONS = 'membership.operating.serving.operations';
const BALLOT = { round: 1, node: 0, incarnation: 1 };

testRule('blank-ignores-raft', 'a blank controller', { 'was.cluster': 0 }, [
  [SKIPPED, { 'was.cluster': 1 }],
  ['takes part', { 'after.leader': 1 }, { sent: [to(1, 'vote-response')] }],
]);

testRule(
  'peers-are-the-members',
  'a removal',
  { ...PEERS, 'was.settled': 1, 'after.configuration.members.length': 2 },
  [
    [SKIPPED, { after: FOLLOWER }, { 'after.durable.removed': true }, { 'after.durable.incarnation': 2 }],
    ['incarnation of ctrl2', { 'is.status.peers.1.incarnation': 9 }],
    ['incarnation of ctrl3', { 'after.configuration.index': 4 }, { after: FOLLOWER, 'is.settled': 2 }],
  ],
);

testRule('word-goes-with-its-leader', 'an online leader', { ...PEERS, 'was.status.leaderReport.from': 1 }, [
  [SKIPPED, { 'was.status.leaderReport': null }],
  [HOLDS, { 'is.status.leaderReport': null }],
  [HOLDS, { 'is.status.peers.1.online': false, 'is.status.leaderReport.unlistedSentAt': NOW }],
  ['keeps the view', { 'is.status.peers.1.online': false }],
]);

testRule(
  'differences-are-proposed',
  'a recent proposal',
  {
    'was.fixed.settings.heartbeat.interval': 10,
    'was.status': { view: { online: [true, false] }, proposed: [undefined, { online: false, at: NOW - 79 }] },
    'before.replica.machine.status': [{ incarnation: 1, online: true }],
  },
  [
    [SKIPPED, { 'is.status.view': null }, { 'after.replica.applied': 2 }],
    ['ctrl2 is offline', { now: NOW + 1 }, { 'is.status.proposed.1.online': true }],
    [
      'ctrl1 is online',
      { 'before.replica.machine.status.0.incarnation': 9 },
      { 'before.replica.machine.status.0.online': false },
    ],
  ],
);

testRule(
  'questions-are-answered',
  'a reservation',
  {
    message: { kind: 'join-reserve', cluster: 1, join: 5 },
    [`was.${TARGET}.reservation`]: { cluster: 1, join: 5 },
    sent: [to(1, 'join-not-reserved')],
  },
  [
    [HOLDS, { 'message.join': 4, 'message.cluster': 2 }],
    [
      SKIPPED,
      { 'message.join': 4 },
      { 'message.kind': 'hello', from: 0 },
      { 'message.kind': 'sync-request', 'was.status.view': null },
    ],
    [
      'does not respond',
      { sent: [] },
      { 'message.kind': 'hello' },
      { 'message.kind': 'sync-request', 'was.status.view': {} },
    ],
  ],
);

it('names the property that a missing response puts at risk', () => {
  const rule = CONTROLLER_RULES.find(({ info }) => info.id === 'questions-are-answered');
  expect(['sync-request', 'join-bind', 'hello'].map((cause) => rule?.protects?.(stepOf({ cause })))).toEqual([
    'active-sync',
    'join-bounded',
    undefined,
  ]);
});

testRule(
  'asks-are-redirected',
  'a join',
  {
    message: { kind: 'join-ask', term: 2, ask: 7 },
    sent: [to(1, 'join-redirect', { ask: 7, leader: -1, term: 2 })],
  },
  [
    [SKIPPED, { before: LEADER }],
    [
      'does not redirect',
      { 'message.ask': 8 },
      { before: LEADER, 'message.term': 1 },
      { before: LEADER, 'message.cluster': 8, was: { cluster: 7 } },
      { 'before.durable.term': 3 },
      { 'message.kind': 'operate-ask' },
    ],
  ],
);

testRule(
  'late-answers-change-nothing',
  'a promise',
  {
    'message.ballot': BALLOT,
    [`was.${BOOTSTRAP}.attempt.ballot`]: BALLOT,
    [`is.${BOOTSTRAP}.attempt.promised`]: [1],
  },
  [['outdated response', { 'message.ballot.round': 0 }, { [`was.${BOOTSTRAP}.attempt`]: null }]],
);

testRule(
  'late-answers-change-nothing',
  'a finding',
  {
    message: { kind: 'join-finding', join: 5, finding: { layer: 'disk' } },
    [`was.${JOB}`]: { join: 5, ticket: -1, step: 'disk', params: { node: 1 } },
    [`is.${JOB}.step`]: 'entry',
  },
  [
    [
      HOLDS,
      { [`was.${JOB}`]: null },
      { from: 2, [`was.${JOB}.ticket`]: 0 },
      { from: 2, [`is.${JOB}.join`]: 6 },
      { from: 2, [`is.${JOB}.step`]: 'disk' },
    ],
    ['outdated response', { from: 2 }, { 'message.join': 4 }, { 'message.kind': 'join-reserved' }],
  ],
);

for (const [kind, part] of [
  ['join-refused', 'joining'],
  ['operate-refused', 'operating'],
]) {
  const pending = `membership.${part}.forwarding.pending`;
  const late = { 'message.term': 1 };
  testRule(
    'late-answers-change-nothing',
    `the message ${kind}`,
    {
      message: { kind, ask: 7, term: 2 },
      [`was.${pending}`]: [
        { forwardId: 7, sentTerm: 2, succeededAt: -1, deadline: NOW + 9, retryAt: NOW + 1 },
      ],
      [`is.${pending}`]: [{ forwardId: 8 }],
    },
    [
      ['outdated response', late],
      [
        HOLDS,
        { ...late, now: NOW + 1 },
        { ...late, 'message.ask': 6 },
        { ...late, [`was.${pending}.0.succeededAt`]: 0 },
        { ...late, [`is.${pending}.1.forwardId`]: 7 },
      ],
    ],
  );
}

testRule(
  'verdicts-are-informed',
  'a removal',
  { message: { kind: 'join-standing', index: 3 }, 'was.settled': 3, sent: [to(1, 'join-removed')] },
  [
    [HOLDS, { 'was.settled': 2, sent: [] }],
    ['has not committed', { 'was.settled': 2 }],
  ],
);

testRule(
  'verdicts-are-informed',
  'a refusal',
  {
    message: { kind: 'operate-refused', ask: 7, term: 2, refusal: 'busy' },
    'was.membership.operating.forwarding.pending': [{ forwardId: 7, firstTerm: 2 }],
    sent: [to(1, 'hello'), to(5, 'operated', { outcome: { kind: 'refused', refusal: 'busy' } })],
  },
  [
    ['later leader', { 'message.term': 3 }],
    [
      HOLDS,
      { 'message.term': 3, 'message.ask': 8 },
      { 'message.term': 3, 'message.refusal': 'other' },
      { 'message.term': 3, 'sent.1.message.outcome.kind': 'unknown' },
    ],
  ],
);

testRule(
  'founders-are-blank',
  'a promise',
  {
    'message.to': 1,
    'was.cluster': 0,
    [`was.${BOOTSTRAP}.durable.decided`]: null,
    [`was.${TARGET}`]: { incarnation: 1, reservation: { expiresAt: NOW } },
    sent: [to(1, 'founding-promise')],
  },
  [
    [HOLDS, { 'was.cluster': 1, sent: [] }],
    ['earlier disk', { 'message.to': 9, sent: [to(1, 'founding-accepted')] }],
    [
      'already has a cluster',
      { 'was.cluster': 1 },
      { now: NOW - 1 },
      { [`was.${BOOTSTRAP}.durable.decided`]: {} },
    ],
  ],
);

const accepted = { ballot: BALLOT };
testRule(
  'proposer-reports-to-itself',
  'an attempt',
  {
    [`was.${BOOTSTRAP}`]: { durable: { accepted }, attempt: null },
    [`is.${BOOTSTRAP}.attempt`]: { ballot: BALLOT, highestAccepted: accepted },
  },
  [
    [
      SKIPPED,
      { [`was.${BOOTSTRAP}.durable.accepted`]: null },
      { [`is.${BOOTSTRAP}.attempt`]: null },
      { [`was.${BOOTSTRAP}.attempt.ballot`]: BALLOT },
    ],
    ['without the initial configuration', { [`is.${BOOTSTRAP}.attempt.highestAccepted`]: null }],
  ],
);

testRule('tickets-are-new', 'a save', { [`was.${TARGET}.serial`]: 2, [`is.${TARGET}.serial`]: 2 }, [
  ['forgets tickets', { [`is.${TARGET}.serial`]: 1 }],
]);

testRule(
  'proposed-joins-are-known',
  'an entry',
  { before: LEADER, [`is.${JOB}`]: { step: 'entry', ticket: 3, proposed: true } },
  [
    [SKIPPED, { [`is.${JOB}.step`]: 'binding' }],
    [HOLDS, { [`is.${JOB}.proposed`]: false, [`is.${JOB}.ticket`]: 9 }],
    ['has no entry', { [`is.${JOB}.ticket`]: 9 }],
    ['as not proposed', { [`is.${JOB}.proposed`]: false }],
  ],
);

const TICKET = 2 ** 40;
testRule(
  'unfinished-joins-come-first',
  'a second join',
  {
    [`was.${JOB}`]: null,
    [`is.${JOB}`]: { join: 5, params: { node: 2 } },
    'after.configuration.members.2.incarnation': TICKET,
    'after.replica.machine.bound.2.incarnation': TICKET,
  },
  [
    [SKIPPED, { [`is.${JOB}`]: null }, { [`was.${JOB}.join`]: 5 }],
    [HOLDS, { [`is.${JOB}.params.node`]: 1 }, { [`is.${JOB}.params.node`]: 7 }],
    ['checks ctrl3 again', { 'after.replica.machine.bound': [] }],
  ],
);

testRule(
  'changes-are-not-forgotten',
  'two requests',
  {
    [`was.${OPERATIONS}`]: [
      { token: 1, hasChangedConfiguration: true },
      { token: 2, hasChangedConfiguration: false },
    ],
    [`is.${OPERATIONS}.0.deadline`]: NOW,
  },
  [
    [SKIPPED, { [`was.${OPERATIONS}.0.hasChangedConfiguration`]: false }],
    ['forgets', { [`is.${OPERATIONS}.0.hasChangedConfiguration`]: false }],
  ],
);

const requested = { voters: 3 };
testRule(
  'evictions-count-voters',
  'an eviction',
  { 'was.membership.eviction.requested': {}, 'is.membership.eviction': { requested } },
  [
    [SKIPPED, { 'is.membership.eviction.requested': null }, { 'was.membership.eviction': { requested } }],
    ['but has 2', { 'before.configuration.members.2.suffrage': 'nonvoter' }],
  ],
);
