import { HOLDS, SKIPPED, testRule, to } from '../steps/testing/rule-cases.ts';

testRule(
  'repairs-when-warned',
  'a warning',
  {
    'was.leaderless.level': 'warning',
    'is.leaderless.level': 'critical',
    sent: [to(1, 'hello'), to(2, 'hello')],
  },
  [
    [SKIPPED, { 'is.leaderless.level': 'warning' }, { 'is.leaderless.level': 'none' }],
    ['does not contact ctrl3', { 'sent.length': 1 }],
  ],
);

const KNOWN = 'membership.discovery.known';

testRule(
  'contacts-are-shared',
  'a hello from a contact',
  {
    message: { kind: 'hello', deployment: 'ours' },
    'was.fixed.settings.discovery.deployment': 'ours',
    [`was.${KNOWN}`]: [
      { node: 1, contact: {} },
      { node: 2, contact: {} },
      { node: 3, contact: null },
    ],
    sent: [to(1, 'hello-answer', { contacts: [{ node: 2 }] })],
  },
  [
    ['lists none', { 'sent.0.message.contacts': [] }],
    ['accepts a node of another deployment', { 'message.deployment': 'theirs' }],
    ['lists 1 contacts', { 'message.deployment': 'theirs', [`is.${KNOWN}.0.contact`]: null }],
    [
      HOLDS,
      { 'message.deployment': 'theirs', [`is.${KNOWN}.0.contact`]: null, 'sent.0.message.contacts': [] },
    ],
  ],
);
