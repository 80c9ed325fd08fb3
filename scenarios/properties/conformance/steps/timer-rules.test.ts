import { BIT } from './step.ts';
import { HOLDS, LEADER, NOW, SKIPPED, testRule, to } from './testing/rule-cases.ts';

const sets = (set: number, min: number, max = min) => ({ set, min: () => min, max: () => max });

const IDLE = {
  'was.cluster': 1,
  'was.fixed.settings': {
    heartbeat: { interval: 10 },
    stateSyncInterval: 20,
    join: { reservationTime: 1, stepTimeout: 2, bindTimeout: 3, timeout: 4 },
    operate: { timeout: 5, leaderTimeout: 6 },
  },
  'was.status.peers': [undefined, { online: false }],
  'was.leaderless': { since: -1, leaderSeenAt: -1, level: 'none' },
  'was.membership.discovery.repairing': false,
  'was.membership.joining': {
    forwarding: { pending: [] },
    target: { durable: { reservation: null } },
    leading: { job: null, unbound: [] },
  },
  'was.membership.operating': { forwarding: { pending: [] }, serving: { operations: [] } },
};

testRule('timers-keep-running', 'a follower', { armed: BIT.election }, [
  [HOLDS, { armed: 0, 'after.durable.removed': true }],
  ['no election timer', { armed: BIT.heartbeat }],
  ['no heartbeat timer', { after: LEADER }],
  ['no transfer timer', { 'after.role.transfer': {} }, { after: LEADER, 'after.role.transfer': {} }],
  ['no apply timer', { 'after.commit': 2 }],
]);

testRule(
  'timers-as-configured',
  'an election timer',
  {
    cause: 'election timer',
    ...sets(BIT.election, 200_000, 400_000),
    'before.fixed.options.electionTimeout': 7,
  },
  [
    [SKIPPED, { set: BIT.beat }],
    [
      HOLDS,
      { cause: 'start' },
      { cause: 'vote', sent: [to(1, 'vote-response', { granted: true })] },
      { cause: 'append', 'after.heardAt': NOW },
      sets(BIT.transfer, 7),
      { ...sets(BIT.transfer, 7), 'before.role.transfer': {}, cause: 'transfer timer' },
    ],
    [
      'postpones its election',
      { cause: 'vote', sent: [to(1, 'vote-response', { granted: false })] },
      { cause: 'append', 'after.heardAt': NOW - 1 },
    ],
    ['postpones the end', { set: BIT.transfer, 'before.role.transfer': {} }],
    ['instead of 200000..400000', sets(BIT.election, 200_000), sets(BIT.election, 400_000)],
    ['instead of 7..14', { 'after.role.kind': 'candidate' }],
    ['instead of 50000..50000', { set: BIT.heartbeat }],
    ['instead of 7..7', { set: BIT.transfer }],
    ['instead of 0..0', { set: BIT.apply }],
  ],
);

testRule(
  'controller-timers-keep-running',
  'an idle controller',
  { ...IDLE, armed: BIT.beat | BIT.repair | BIT.gossip, ...sets(BIT.beat, 10) },
  [
    [HOLDS, { 'is.leaderless': { since: 0, leaderSeenAt: -1, level: 'critical' } }],
    ['instead of 0..0', { cause: 'start' }],
    ['instead of 20..20', { set: BIT.repair }],
    ['no expiry timer', { 'is.status.peers.1.online': true }],
    [
      'no leaderless timer',
      { 'is.leaderless.since': 0 },
      { 'is.leaderless': { since: 0, leaderSeenAt: 0, level: 'critical' } },
    ],
    ['no discovery timer', { 'is.cluster': 0 }, { 'is.membership.discovery.repairing': true }],
    [
      'no joining timer',
      { 'is.membership.joining.forwarding.pending': [{}] },
      { 'is.membership.joining.target.durable.reservation': {} },
    ],
    [
      'no operating timer',
      { 'is.membership.operating.forwarding.pending': [{}] },
      { 'is.membership.operating.serving.operations': [{}] },
    ],
  ],
);

for (const [path, key, field, timeout, subject] of [
  ['joining.target.durable.reservation', 'ticket', 'expiresAt', 1, 'a reservation'],
  ['joining.leading.job', 'join', 'deadline', 2, 'a step of a join'],
  ['joining.leading.job', 'step', 'deadline', 2, 'a step of a join'],
  ['joining.leading.unbound.0', 'ticket', 'deadline', 3, 'the wait for a binding'],
  ['joining.forwarding.pending.0', 'forwardId', 'deadline', 4, 'a request'],
  ['operating.forwarding.pending.0', 'forwardId', 'deadline', 5, 'a request'],
  ['operating.serving.operations.0', 'token', 'deadline', 6, 'a request'],
] as const) {
  const entry = (state: string, id: number, delay: number) => ({
    [`${state}.membership.${path}`]: { [key]: id, [field]: NOW + delay },
  });
  testRule(
    'deadlines-as-configured',
    `a new ${key} in ${path}`,
    { ...IDLE, ...entry('was', 1, 99), ...entry('is', 2, timeout) },
    [
      [HOLDS, entry('is', 1, 99)],
      [`gives ${subject} the wrong deadline`, entry('is', 1, timeout), entry('is', 2, 99)],
    ],
  );
}

testRule(
  'deadlines-as-configured',
  'an expired wait that starts again',
  {
    ...IDLE,
    'was.membership.joining.leading.unbound': [{ ticket: 1, deadline: NOW }],
    'is.membership.joining.leading.unbound.0.deadline': NOW + 3,
  },
  [
    [
      HOLDS,
      { 'is.membership.joining.leading.unbound.0.deadline': NOW },
      { 'is.membership.joining.leading.job.step': 'binding' },
    ],
  ],
);

testRule(
  'timers-meet-deadlines',
  'a binding that is retried before its deadline',
  {
    'was.membership.operating': {
      forwarding: { pending: [] },
      serving: { operations: [] },
      wakeAt: Infinity,
    },
    'was.membership.joining': {
      forwarding: { pending: [] },
      leading: { job: null, unbound: [] },
      target: { durable: { reservation: null } },
      wakeAt: NOW + 5,
    },
    'is.membership.joining.leading.unbound': [
      { retryAt: NOW + 5, deadline: NOW + 9, address: null, failure: null },
    ],
    armed: BIT.joining,
    set: BIT.joining,
    min: () => 5,
    max: () => 5,
  },
  [
    ['later than a pending deadline', { 'is.membership.joining.wakeAt': NOW + 9 }],
    ['has no joining timer', { armed: 0 }],
    ['instead of 5..5', { min: () => 6 }],
    [
      'sets its operating timer for later',
      { 'is.membership.operating.serving.operations': [{ deadline: NOW + 9, waiting: true }] },
    ],
  ],
);
