import { expect } from 'vitest';
import { follower, preparedDisk } from '../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import type { Bench } from '../testing/checker-cases.ts';
import { CommittedMembers } from './committed-members.ts';
import { JoinAtomicity } from './join-atomicity.ts';
import { JoinChecks } from './join-checks.ts';
import { STEPS } from './join-progress.ts';

const EXPLAINED = { join: 7, node: 3, cluster: 1, found: 'x', remedy: 'Do y.' };
const JOIN = {
  'ctrl1.state': { raft: LEADING, cluster: 1 },
  passed: 4,
  /** The sender and the join of the response to the state check. */
  response: { from: 3, join: 7 },
  /** Changes to the log record of a step that then fails, if any. */
  failure: null as object | null,
};

/** Runs the first steps of ctrl4's join, in which it issues ticket 4. */
function begin(s: typeof JOIN, { world, report }: Bench, members = new CommittedMembers()) {
  const atomicity = new JoinAtomicity(world, report, members);
  const checks = new JoinChecks(world, report, atomicity);
  checks.onCheckSent(0, 3, partial({ join: 7, layer: 'network' }));
  for (const layer of STEPS.slice(0, s.passed)) {
    const { from, join } = layer === 'state' ? s.response : JOIN.response;
    for (const ticket of [4, 5]) {
      const message =
        layer === 'reservation'
          ? { kind: 'join-reserved', join, ticket }
          : { kind: 'join-finding', join, finding: { layer } };
      checks.onResponseDelivered(0, from, partial(message));
    }
    checks.onAudit(0, partial({ ...EXPLAINED, layer, outcome: 'passed' }));
  }
  if (s.failure !== null)
    checks.onAudit(0, partial({ ...EXPLAINED, layer: STEPS[s.passed], outcome: 'TIMEOUT', ...s.failure }));
  return { checks, atomicity };
}

testCases(
  'requires a complete join for a new member',
  { ...JOIN, refused: 5, member: { id: 3, incarnation: 4, suffrage: 'learner' } },
  (s, bench) => {
    const { checks, atomicity } = begin(s, bench);
    atomicity.onRefusal(0, 1, 3, s.refused);
    checks.onMemberAdded(0, partial(s.member));
    expect(checks.ticketOf(0, 2)).toBe(-1);
  },
  [
    [SILENT, {}],
    [
      'Expected passed: network, state, consistency, reservation; seen no join of this node',
      { 'member.id': 2 },
    ],
    ['seen network, state, consistency passed [', { passed: 3 }],
    ['seen nothing passed [', { passed: 0 }],
    ['and the join has ended', { failure: {} }],
    ['under a ticket', { refused: 4 }, { 'member.incarnation': 5 }],
    [['passes the state step', 'none for state'], { 'response.from': 2 }, { 'response.join': 6 }],
  ],
);

testCases(
  'allows no step after a failed one',
  { ...JOIN, passed: 1, next: { ...EXPLAINED, layer: 'state', outcome: 'TIMEOUT' } },
  (s, bench) => {
    const { checks } = begin(s, bench);
    checks.onCheckSent(0, s.next.node, partial(s.next));
    checks.onAudit(0, partial(s.next));
  },
  [
    [SILENT, {}],
    [['no further check', 'no check after the join was aborted'], { failure: {} }],
    [['the check of network', 'network next'], { 'next.node': 2 }, { 'next.join': 8 }],
    ['without a reason', { 'next.found': '' }, { 'next.remedy': 'Do y' }],
  ],
);

const joined = { passed: 6, failure: null, 'end.outcome': 'joined' };
const repeated = {
  passed: 2,
  failure: null,
  'end.outcome': 'repeated',
};

testCases(
  'compares the logged outcome with the steps',
  { ...JOIN, failure: {}, end: { ...EXPLAINED, outcome: 'TIMEOUT' } },
  (s, bench) => {
    const members = new CommittedMembers();
    members.recordState(1, follower(0, preparedDisk(0, 4)));
    begin(s, bench, members).checks.onJoinEnd(0, partial(s.end));
  },
  [
    [
      SILENT,
      {},
      joined,
      repeated,
      { 'end.outcome': 'NO_LEADER' },
      { 'end.join': -1, 'end.outcome': 'UNREACHABLE' },
      { 'end.join': 8, 'end.outcome': 'INVALID_ADDRESS' },
    ],
    ['no audit', { failure: null }, { 'end.join': 0 }, { 'end.node': 2 }],
    ["hint 'Do y.' [", { 'end.found': '' }],
    ["hint 'Do y' [", { 'end.remedy': 'Do y' }],
    ['refused a join that was completed', { 'end.outcome': 'UNREACHABLE' }],
    ['seen no such join', { ...joined, 'end.join': 8 }],
    ['entry passed [', { ...joined, passed: 5 }],
    [SILENT, { ...repeated, 'end.join': -1 }],
  ],
);
