import { HOLDS, NOW, testRule } from '../steps/testing/rule-cases.ts';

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
