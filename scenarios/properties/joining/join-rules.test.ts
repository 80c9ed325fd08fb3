import { expect, it } from 'vitest';
import { JOIN_RULES } from './join-rules.ts';
import { HOLDS, LEADER, NOW, SKIPPED, stepOf, testRule, to } from '../steps/testing/rule-cases.ts';

const JOB = 'membership.joining.leading.job';
const TARGET = 'membership.joining.target.durable';
const BOOTSTRAP = 'membership.bootstrap';
const BALLOT = { round: 1, node: 0, incarnation: 1 };

testRule('blank-ignores-raft', 'a blank controller', { 'was.cluster': 0 }, [
  [SKIPPED, { 'was.cluster': 1 }],
  ['takes part', { 'after.leader': 1 }, { sent: [to(1, 'vote-response')] }],
]);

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
  const rule = JOIN_RULES.find(({ info }) => info.id === 'questions-are-answered');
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
