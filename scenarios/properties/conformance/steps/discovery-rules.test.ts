import { HOLDS, SKIPPED, testRule, to } from './testing/rule-cases.ts';

testRule(
  'seeds-are-remembered',
  'a round',
  {
    'was.fixed.settings.discovery.seeds': [0, 1],
    'was.membership.discovery.rounds': 1,
    'is.membership.discovery.rounds': 2,
    sent: [to(1, 'hello')],
  },
  [
    [SKIPPED, { 'is.membership.discovery.rounds': 1 }],
    ['seed ctrl2', { sent: [] }],
  ],
);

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

testRule(
  'searching-stops',
  'a member with a leader',
  {
    'was.cluster': 1,
    'was.fixed.settings.discovery.services': [4],
    'before.leader': 1,
    sent: [to(4, 'register')],
  },
  [
    [SKIPPED, { 'was.cluster': 0 }, { 'before.leader': -1 }],
    ['searches', { sent: [to(4, 'register'), to(1, 'hello')] }],
    ['does not renew', { sent: [] }],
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
    ['lists 0 contacts', { 'sent.0.message.contacts': [] }],
    ['does not record', { [`is.${KNOWN}.0.contact`]: null }],
    ['accepts a node of another deployment', { 'message.deployment': 'theirs' }],
    ['lists 1 contacts', { 'message.deployment': 'theirs', [`is.${KNOWN}.0.contact`]: null }],
    [
      HOLDS,
      { 'message.deployment': 'theirs', [`is.${KNOWN}.0.contact`]: null, 'sent.0.message.contacts': [] },
    ],
  ],
);

testRule(
  'hints-are-followed',
  'a response that names a new node',
  {
    message: { kind: 'hello-answer', contacts: [{ node: 2 }] },
    'was.cluster': 0,
    'was.membership.discovery': { known: [{ node: 1 }], repairing: false },
    'was.fixed.settings': {},
    sent: [to(2, 'hello')],
  },
  [
    [SKIPPED, { 'was.cluster': 1 }, { 'message.contacts': [] }],
    ['sends no hello to ctrl3', { sent: [] }],
    [HOLDS, { sent: [], [`was.${KNOWN}.0.node`]: 2 }],
  ],
);
