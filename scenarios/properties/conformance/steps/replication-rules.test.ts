import { noop, peer, voters } from '../../testing/builders.ts';
import { FOLLOWER, HOLDS, LEADER, NOW, SKIPPED, logOf, testRule, to } from './testing/rule-cases.ts';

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
  'appends-are-answered',
  'an acknowledgement',
  { message: APPEND, sent: [to(1, 'append-response', { ...RESPONSE, index: 5 })] },
  [
    [SKIPPED, { 'message.term': 1 }, { 'message.to': 9 }, { 'before.durable.removed': true }],
    ['does not respond', { sent: [] }, { 'sent.0.to': 2 }, { 'sent.0.message.kind': 'vote' }],
    ['does not echo', { 'message.round': 6 }, { 'message.sentAt': 1 }],
    ['accepts an append', { 'message.prevTerm': 1 }],
    ['refuses an append', { 'sent.0.message.success': false }],
    ['acknowledges less', { 'sent.0.message.index': 4 }],
  ],
);

const BEYOND_LOG = { 'message.prevIndex': 7, 'sent.0.message.index': 7, 'sent.0.message.conflictTerm': 0 };
testRule(
  'appends-are-answered',
  'a refusal',
  {
    message: { ...APPEND, prevTerm: 3 },
    sent: [
      to(1, 'append-response', { ...ECHO, success: false, index: 4, conflictTerm: 2, conflictIndex: 3 }),
    ],
  },
  [
    [HOLDS, { ...BEYOND_LOG, 'sent.0.message.conflictIndex': 5 }],
    [
      'describes its log wrongly',
      BEYOND_LOG,
      { 'sent.0.message.index': 3 },
      { 'sent.0.message.conflictTerm': 1 },
      { 'sent.0.message.conflictIndex': 2 },
    ],
  ],
);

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
  'responses-count-as-sent',
  'an acknowledgement',
  {
    before: LEADER,
    message: RESPONSE,
    'after.role.progress.1': peer(2, 3, { ackedRound: 5, ackedSentAt: 900_000 }),
    'after.commit': 3,
  },
  [
    [SKIPPED, { 'message.term': 1 }],
    [
      HOLDS,
      { 'before.role.progress.1.incarnation': 9, after: LEADER },
      { 'after.role.progress.1': peer(9, 0) },
      { 'after.commit': 1, 'before.role.firstIndex': 4 },
      { 'after.commit': 1, 'before.configuration.members.1.suffrage': 'nonvoter' },
    ],
    ['latest round and time', { 'before.role.progress.1.ackedRound': 6 }, { 'message.sentAt': 1 }],
    ['3 instead of 2', { 'message.success': false }, { 'message.index': 1 }],
    ['does not commit', { 'after.commit': 2 }],
  ],
);

testRule(
  'appends-tell-the-truth',
  'a full append',
  {
    before: LEADER,
    'before.fixed.options.maxAppendEntries': 1,
    sent: [to(2, 'snapshot'), to(1, 'append', { ...APPEND, commit: 1, sentAt: NOW })],
  },
  [
    [SKIPPED, { sent: [] }, { after: FOLLOWER }],
    [HOLDS, { 'after.role.round': 6, 'after.commit': 2 }],
    ['wrong round or time', { now: 1 }, { 'before.role.round': 4 }, { 'before.role.round': 6 }],
    ['commit index 1', { 'before.commit': 0 }, { 'before.commit': 2 }],
    ['sends 2 entries', { 'sent.1.message.entries.1': noop(2) }],
  ],
);

testRule(
  'entries-leave-at-once',
  'a window that widens',
  {
    before: LEADER,
    message: RESPONSE,
    'before.role.progress': [undefined, peer(2, 2, { inflight: [3, 4], window: 2 }), peer(3, 4)],
    'after.role.progress.1': peer(2, 3, { next: 5, inflight: [4], window: 3 }),
  },
  [
    [SKIPPED, { from: 2 }],
    [
      HOLDS,
      { 'after.role.progress.2': peer(3, 3, { mode: 'probe' }) },
      { 'after.role.progress.2': peer(3, 2, { next: 4, inflight: [3], window: 1 }) },
      { 'after.role.progress.2.next': 4, 'after.role.progress.2.membershipChange.kind': 'withheld' },
      { 'message.success': false, 'after.role.progress.1.window': 1 },
    ],
    ['entry 4 to ctrl3', { 'after.role.progress.2.next': 4 }],
    ['entry 5 to ctrl2', { from: -1, 'after.durable.log': logOf(1, 2, 2, 2) }],
    [
      'too narrow',
      { 'after.role.progress.1.window': 2 },
      { 'message.success': false, 'before.role.progress.1.window': 7 },
    ],
  ],
);

testRule(
  'lost-messages-are-sent-again',
  'lost entries',
  {
    before: LEADER,
    message: RESPONSE,
    'before.role.progress.1': peer(2, 3, { inflight: [4], sentAt: 800_000 }),
    sent: [to(1, 'append')],
  },
  [
    [HOLDS, { 'before.role.progress.1': peer(2, 3, { mode: 'snapshot' }) }],
    [
      SKIPPED,
      { 'message.sentAt': 899_999 },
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
  'lost-messages-are-sent-again',
  'a lost snapshot',
  {
    before: LEADER,
    from: -1,
    'before.role.progress.0': peer(1, 0, { mode: 'snapshot', sentAt: 800_000 }),
    node: 2,
    sent: [to(0, 'snapshot')],
  },
  [
    [SKIPPED, { now: NOW - 1 }, { 'after.role.progress': [] }],
    ['keeps waiting for ctrl1', { sent: [to(0, 'append')] }],
  ],
);

testRule(
  'refusals-move-back',
  'a retry',
  {
    before: LEADER,
    message: { ...RESPONSE, success: false },
    'before.role.progress.1.since': 900_000,
    sent: [to(1, 'append', { prevIndex: 2 })],
  },
  [
    [SKIPPED, { 'message.success': true }, { 'message.term': 1 }, { 'message.incarnation': 9 }],
    [
      HOLDS,
      { sent: [to(1, 'snapshot')] },
      { 'before.role.progress.1': peer(2, 2, { mode: 'probe', next: 4 }) },
      { sent: [], 'message.index': 2 },
      { 'message.index': 2, 'before.role.progress.1.inflight': [3] },
      { sent: [], 'after.durable.log': logOf(1, 2, 2, 2) },
    ],
    ['does not repeat', { sent: [], 'message.index': 2, 'before.role.progress.1.inflight': [3] }],
    [
      'late refusal',
      { 'message.sentAt': 899_999 },
      { 'message.index': 2 },
      { 'before.role.progress.1.mode': 'probe' },
      { 'before.role.progress.1.mode': 'snapshot' },
    ],
    ['between 2 and 3', { sent: [] }, { 'sent.0.message.prevIndex': 1 }, { 'sent.0.message.prevIndex': 3 }],
  ],
);

testRule(
  'heartbeats-reach-every-member',
  'a round',
  { before: LEADER, 'after.role.round': 6, sent: [to(1, 'append'), to(2, 'snapshot')] },
  [
    ['no new round', { after: LEADER }],
    ['no heartbeat to ctrl3', { 'sent.1.to': 1 }],
  ],
);

testRule(
  'compacts-as-configured',
  'a snapshot',
  {
    'before.replica.applied': 101,
    'before.fixed.options.trailingLogs': 10,
    'after.durable.snapshot.index': 101,
    'after.durable.log.baseIndex': 91,
  },
  [
    [SKIPPED, { cause: 'snapshot' }, { after: FOLLOWER }],
    [HOLDS, { 'before.replica.applied': 100, 'after.durable.snapshot.index': 1 }],
    ['takes no snapshot', { 'after.durable.snapshot.index': 1 }],
    ['only 99 entries', { 'after.durable.snapshot.index': 100 }],
    ['91 instead of 1', { 'before.fixed.options.trailingLogs': 500 }],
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
