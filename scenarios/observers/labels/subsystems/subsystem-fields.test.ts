import { expect, it } from 'vitest';
import type { Violation } from '../../../../sim/index.ts';
import { asLeader } from '../../../properties/testing/builders.ts';
import { ControllerFixture } from '../../../properties/testing/controllers.ts';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { NodeNames } from '../field-format.ts';
import { subsystemOf } from './subsystem-of.ts';

const NAMES = new NodeNames(['ctrl1', 'ctrl2', 'ctrl3']);
const STARTED = new ControllerFixture({ name: 'none', properties: [], monitor: () => ({}) })
  .startController(0)
  .controller(0);
const LEADS = { raft: asLeader(STARTED.raft, [0, 1, 0], { quorumSentAt: 5 }) };
const JOB = { step: 'state', join: 7, ticket: -1, deadline: 30, params: { node: 1, suffrage: 'voter' } };

const violationOf = (property: string): Violation => ({
  property,
  node: 'ctrl1',
  others: ['ctrl2'],
  atMicros: 0,
  event: 1,
  message: '',
  expected: '',
  seen: '',
});

const SITUATIONS: Record<string, Record<string, Patch>> = {
  'one-leader-per-term': {
    campaigns: {
      'raft.role': { kind: 'candidate', granted: [0, 2] },
      'raft.fixed.options.voteGuard': 'known-leader',
    },
    leads: { ...LEADS, 'raft.role.progress.1.ackedSentAt': 0 },
    'hands over': {
      ...LEADS,
      'raft.role.transfer': { target: 1, announced: true },
      'raft.role.leaseForfeited': true,
    },
    'was removed': {
      'raft.durable.removed': true,
      'raft.configuration.members': [],
      'raft.role.transfer': { target: 1 },
    },
  },
  'converges-in-3s': {
    follows: {
      'status.peers.1.online': true,
      'status.peers.1.provenAt': 0,
      'status.leaderReport': { from: 1, view: { term: 2, online: [true, true, false] }, endsAt: [1, 1, 1] },
      'status.syncRequested': [false, undefined, true],
    },
    leads: {
      ...LEADS,
      'status.view': { online: [true, false, false] },
      'status.proposed': [undefined, { online: false }],
    },
  },
  'warns-when-leaderless': {
    follows: {
      'raft.leader': 1,
      'leaderless.since': -1,
      'leaderless.history': [1, 2, 3].map((since) => ({ since, length: 1000, level: 'warning' })),
    },
    leads: LEADS,
    'was removed': { 'raft.durable.removed': true },
    'is blank': { 'raft.configuration.members': [] },
  },
  'join-rejects-initialised': {
    'checks a node': {
      'membership.joining.leading.job': JOB,
      'membership.joining.forwarding.pending': [{ payload: { node: 1 }, deadline: 40 }],
    },
    'adds a node': {
      'membership.joining.leading': {
        job: { ...JOB, step: 'entry', ticket: 0, proposed: true },
        unbound: [
          { node: 0, address: null, failure: null, deadline: 1 },
          { node: 1, address: 'b', failure: null, deadline: 2 },
          { node: 2, address: null, failure: 'timeout', deadline: Infinity },
        ],
      },
      'raft.configuration.index': 2,
      'raft.replica.machine.bound': [undefined, {}],
    },
    'is added': {
      'membership.joining.target.durable': {
        reservation: { ticket: 8, join: 7, cluster: 9, expiresAt: 50 },
        cluster: 9,
        ticket: 8,
        voted: true,
        serial: 1,
        incarnation: 4,
      },
      'membership.apiDownUntil': 60,
    },
  },
};

it('shows the fields that each main property reads', async () => {
  const time = (local: number): string => `${local} µs`;
  const lines = Object.entries(SITUATIONS).flatMap(([property, situations]) => {
    const subsystem = subsystemOf(violationOf(property), NAMES);
    const fieldsOf = (state: object): string[] =>
      Object.entries({ ...subsystem?.state?.(state, time), ...subsystem?.details?.(state, time) }).map(
        ([name, value]) => `  ${name}: ${value}`,
      );
    const initial = fieldsOf(STARTED);
    return [
      `# ${property}`,
      'When ctrl1 has started:',
      ...initial,
      ...Object.entries(situations).flatMap(([name, patch]) => [
        `What differs if it ${name}:`,
        ...fieldsOf(patched(STARTED, patch)).filter((line) => !initial.includes(line)),
      ]),
      '',
    ];
  });
  await expect(lines.join('\n')).toMatchFileSnapshot('golden/fields.txt');
});

it.each<[string[], Patch]>([
  [['vote'], LEADS],
  [['heartbeat'], { 'status.peers.1.online': true }],
  [['leaderless'], { 'leaderless.level': 'warning' }],
  [['join-check'], { 'membership.joining.leading.job': JOB }],
  [['vote', 'command'], { 'raft.commit': 2 }],
])("shows %j for a user's property, by what the last step changed", (kinds, patch) => {
  const subsystem = subsystemOf(violationOf('mine'), NAMES, {
    before: STARTED,
    after: patched(STARTED, patch),
  });
  expect(
    ['vote', 'command', 'heartbeat', 'leaderless', 'join-check', 'hello'].filter((kind) =>
      subsystem?.includes({ kind }),
    ),
  ).toEqual(kinds);
});

it("shows the part that a user's property reads, whatever the last step changed", () => {
  const after = patched(STARTED, LEADS);
  const read = { state: after, paths: [['leaderless', 'level']] };
  const subsystem = subsystemOf(violationOf('mine'), NAMES, { before: STARTED, after }, read);
  expect(subsystem?.timers).toEqual(['leaderless']);
});

it('shows a value that no part has a label for by its path', () => {
  const read = { state: STARTED, paths: [['raft', 'fixed', 'options', 'heartbeatTimeout']] };
  const subsystem = subsystemOf(violationOf('mine'), NAMES, undefined, read);
  const fields = subsystem?.state?.(patched(STARTED, { 'raft.fixed.options.heartbeatTimeout': 7 }), String);
  expect(fields).toHaveProperty(['raft.fixed.options.heartbeatTimeout'], '7');
});
