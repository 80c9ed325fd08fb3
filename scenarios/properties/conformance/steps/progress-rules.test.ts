import { BIT } from './step.ts';
import { FOLLOWER, HOLDS, LEADER, NOW, SKIPPED, testRule, to } from './testing/rule-cases.ts';

const OPERATING = 'membership.operating';
const JOINING = 'membership.joining';

testRule(
  'ready-reads-are-served',
  'a read that waits for its round',
  {
    before: LEADER,
    'before.role.reads': [{ round: 5, index: 1 }],
    'before.role.progress.1.ackedRound': 4,
    'before.role.progress.2.ackedRound': 4,
    'before.replica.applied': 1,
  },
  [
    [SKIPPED, { 'before.role.reads': [] }, { 'after.configuration.index': 3 }, { after: FOLLOWER }],
    ['keeps a read waiting', { 'after.role.progress.1.ackedRound': 5 }],
    [
      HOLDS,
      { 'after.role.progress.1.ackedRound': 5, 'after.role.reads': [] },
      { 'after.role.progress.1.ackedRound': 5, 'before.role.reads.0.index': 2 },
      { 'before.role.reads.0.round': -1, 'after.role.progress.1.ackedRound': 5 },
    ],
  ],
);

testRule(
  'finished-requests-end',
  'a commit during the removal of ctrl2',
  {
    before: LEADER,
    'after.commit': 2,
    was: { cluster: 1, raft: LEADER },
    [`was.${OPERATING}`]: {
      serving: { operations: [{ operation: { verb: 'remove', node: 1 } }] },
      forwarding: { pending: [] },
    },
    [`was.${JOINING}`]: { leading: { job: null }, forwarding: { pending: [] } },
  },
  [
    [SKIPPED, { 'after.commit': LEADER.commit }, { [`was.${OPERATING}.serving.operations`]: [] }],
    [
      "does not end an operator's request",
      { [`is.${OPERATING}.serving.operations.0.operation.node`]: 7 },
      {
        [`is.${OPERATING}.serving.operations.0.operation`]: {
          verb: 'set-suffrage',
          node: 1,
          suffrage: 'voter',
        },
      },
    ],
    ['does not respond', { [`is.${JOINING}.forwarding.pending`]: [{ cluster: 1, succeededAt: 1 }] }],
    [
      'does not start to bind',
      { [`is.${JOINING}.leading.job`]: { step: 'entry', ticket: 2, params: { node: 1 } } },
    ],
    [
      'does not end a join',
      {
        [`is.${JOINING}.leading.job`]: { step: 'binding', ticket: 2, params: { node: 1 } },
        'is.raft.replica.machine.bound': [undefined, { incarnation: 2 }],
      },
    ],
    [
      HOLDS,
      { [`is.${OPERATING}.serving.operations.0.operation.node`]: 7, 'is.raft.configuration.index': 4 },
      { [`is.${JOINING}.forwarding.pending`]: [{ cluster: 1, succeededAt: 4 }] },
      { [`is.${JOINING}.forwarding.pending`]: [{ cluster: 9, succeededAt: 1 }] },
    ],
  ],
);

testRule(
  'successes-are-kept',
  'a success that is not visible yet',
  {
    message: { kind: 'operate-done', ask: 7, index: 4 },
    [`was.${OPERATING}.forwarding.pending`]: [{ forwardId: 7, succeededAt: 4 }],
  },
  [
    ['ignores', { [`is.${OPERATING}.forwarding.pending.0.succeededAt`]: -1 }],
    [HOLDS, { [`is.${OPERATING}.forwarding.pending.0`]: { forwardId: 8, succeededAt: -1 } }],
  ],
);

testRule(
  'views-leave-at-once',
  'a peer that goes offline',
  {
    'was.status': { view: { online: [true, true, true] }, peers: [undefined, {}, {}] },
    'is.status.view.online.2': false,
    sent: [to(1, 'heartbeat'), to(2, 'heartbeat')],
  },
  [
    [SKIPPED, { 'is.status.view': null }, { 'was.status.view.online.2': false }],
    ['to ctrl2', { sent: [to(2, 'heartbeat')] }],
  ],
);

testRule(
  'preferred-voters-are-watched',
  'a leader beside a preferred voter',
  {
    before: LEADER,
    'before.role.quorumSentAt': NOW,
    'before.role.firstIndex': 1,
    'was.fixed.settings.preferredLeader': false,
    'was.status.peers': [undefined, { advertised: { preferred: true }, online: true }],
    armed: BIT.preference,
  },
  [
    [
      SKIPPED,
      { 'is.fixed.settings.preferredLeader': true },
      { 'is.status.peers.1.online': false },
      { now: 100 * NOW },
    ],
    ['has no timer', { armed: 0 }],
  ],
);
