import { noop, peer, voters } from '../testing/builders.ts';
import { FOLLOWER, HOLDS, LEADER, NOW, SKIPPED, logOf, testRule, to } from '../steps/testing/rule-cases.ts';

const ECHO = { round: 5, sentAt: 900_000 };
const APPEND = {
  kind: 'append',
  term: 2,
  to: 1,
  prevIndex: 4,
  prevTerm: 2,
  entries: [noop(2)],
  commit: 3,
  ...ECHO,
};
const RESPONSE = { kind: 'append-response', term: 2, incarnation: 2, success: true, index: 3, ...ECHO };

testRule(
  'appends-take-effect',
  'a new entry',
  { message: APPEND, 'after.commit': 3, 'after.durable.log': logOf(1, 2, 2, 2) },
  [
    [HOLDS, { 'message.prevTerm': 1, after: FOLLOWER }],
    ['3 instead of 5', { 'message.commit': 9 }],
    ['3 instead of 4', { 'before.commit': 4 }],
    ['3 instead of 1', { 'message.prevTerm': 1 }],
    ['entries up to 5', { 'message.entries.0.term': 3 }, { 'after.durable.log': logOf(1, 2, 2, 2, 2) }],
    ['without a new entry', { 'message.prevIndex': 3 }],
  ],
);

testRule(
  'snapshots-take-effect',
  'a snapshot within the log',
  {
    message: { term: 2, to: 1, snapshot: { index: 3, term: 2 }, ...ECHO },
    'after.commit': 3,
    'after.replica.applied': 3,
    sent: [to(1, 'append-response', RESPONSE)],
  },
  [
    [HOLDS, { 'before.commit': 3, 'after.replica.applied': 1, 'message.snapshot.term': 1 }],
    [HOLDS, { 'after.replica.applied': 1 }],
    ['does not install', { 'after.commit': 1 }, { 'after.replica.applied': 1, 'message.snapshot.term': 1 }],
    ['outdated snapshot', { 'before.commit': 3 }],
    ['does not end at 3', { 'message.snapshot.term': 1 }],
    ['does not end at 4', { 'after.durable.log.length': 2 }],
    [
      'does not acknowledge',
      { 'sent.0.message.success': false },
      { 'sent.0.message.index': 4 },
      { 'message.round': 6 },
      { 'message.sentAt': 1 },
    ],
  ],
);

testRule(
  'appends-are-bounded',
  'a full append',
  { before: LEADER, 'before.fixed.options.maxAppendEntries': 1, sent: [to(1, 'append', APPEND)] },
  [
    [SKIPPED, { sent: [to(1, 'snapshot')] }],
    ['sends 2 entries', { 'sent.0.message.entries': [noop(2), noop(2)] }],
  ],
);

testRule(
  'lost-messages-are-sent-again',
  'lost entries',
  {
    before: LEADER,
    message: RESPONSE,
    'before.role.progress.1': peer(2, 3, { inflight: [4], sentAt: 700_000 }),
    sent: [to(1, 'append')],
  },
  [
    [
      HOLDS,
      { 'before.role.progress.1': peer(2, 3, { mode: 'snapshot' }), sent: [to(1, 'snapshot')] },
      { 'message.sentAt': 899_999, sent: [] },
    ],
    [
      SKIPPED,
      { 'message.success': false },
      { 'message.index': 4 },
      { 'message.term': 1 },
      { 'message.incarnation': 9 },
      { 'before.role.progress.1.inflight': [] },
      { 'before.role.progress.1.membershipChange': {} },
      { from: 7 },
    ],
    ['keeps waiting for ctrl2', { sent: [] }],
  ],
);

testRule(
  'refusals-move-back',
  'a retry',
  {
    before: LEADER,
    message: { ...RESPONSE, success: false },
    'before.role.progress.1.since': 900_000,
    sent: [to(1, 'append')],
  },
  [
    [SKIPPED, { 'message.success': true }, { 'message.term': 1 }, { 'message.incarnation': 9 }],
    [
      HOLDS,
      { 'message.sentAt': 899_999, sent: [] },
      { 'message.sentAt': 899_999, 'before.role.progress.1.mode': 'probe' },
      { 'message.sentAt': 899_999, 'after.durable.log': logOf(1, 2, 2, 2) },
    ],
    ['late refusal', { 'message.sentAt': 899_999 }, { 'message.sentAt': 899_999, sent: [to(1, 'snapshot')] }],
  ],
);

testRule(
  'reads-wait-for-a-new-round',
  'a read',
  {
    before: LEADER,
    'message.kind': 'read',
    'before.role.reads': [{ round: 4 }, { round: 5 }],
    'after.role.reads.2.round': 6,
  },
  [
    [SKIPPED, { 'message.kind': 'command' }],
    [HOLDS, { 'after.role.reads.2.round': 0 }, { 'after.role.reads.length': 2 }],
    ['started earlier', { 'after.role.reads.2.round': 5 }],
  ],
);

testRule(
  'changes-leave-a-quorum',
  'a demotion',
  {
    before: LEADER,
    'before.role.progress.1.ackedSentAt': 800_000,
    'before.role.progress.2.ackedSentAt': NOW,
    'after.durable.log.length': 4,
    'after.configuration.members.2.suffrage': 'nonvoter',
  },
  [
    [SKIPPED, { 'after.role': FOLLOWER.role }, { 'after.configuration.members': voters(3) }],
    ['without contact', { now: NOW + 1 }],
  ],
);

testRule(
  'refuses-for-a-reason',
  'a redirect',
  {
    'before.leader': 2,
    'message.kind': 'command',
    sent: [to(5, 'refused', { reason: 'NOT_LEADER', leader: 2 })],
  },
  [
    [SKIPPED, { 'message.kind': 'join' }],
    [
      HOLDS,
      { sent: [to(5, 'result')] },
      { 'message.kind': 'open-session' },
      { 'before.durable.removed': true, 'sent.0.message.leader': null },
    ],
    ['refers a client', { 'before.leader': 1 }, { 'before.role': LEADER.role }],
    ['does not lead', { 'sent.0.message.reason': 'SESSION_EXPIRED' }],
    ['changes its state', { 'after.commit': 2 }],
  ],
);

const FULL = [{}, {}, {}, {}];
testRule(
  'refuses-for-a-reason',
  'a busy leader',
  {
    before: LEADER,
    'before.role.proposals': FULL,
    'message.kind': 'command',
    sent: [to(5, 'refused', { reason: 'BUSY' })],
  },
  [
    [
      HOLDS,
      { before: LEADER, 'before.role.transfer': {} },
      { 'message.kind': 'read', 'before.role.reads': FULL },
      { 'sent.0.message.reason': 'SESSION_EXPIRED' },
    ],
    ['has room', { before: LEADER }, { before: FOLLOWER }, { 'message.kind': 'read' }],
  ],
);
