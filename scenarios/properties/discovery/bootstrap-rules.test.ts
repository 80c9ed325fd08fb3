import { HOLDS, NOW, SKIPPED, testRule, to } from '../steps/testing/rule-cases.ts';

const TARGET = 'membership.joining.target.durable';
const BOOTSTRAP = 'membership.bootstrap';
const BALLOT = { round: 1, node: 0, incarnation: 1 };
const accepted = { ballot: BALLOT };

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
