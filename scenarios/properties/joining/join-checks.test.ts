import { follower, preparedDisk } from '../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import type { Bench } from '../testing/checker-cases.ts';
import { JoinChecks } from './join-checks.ts';
import { STEPS } from './join-progress.ts';
import { patched } from '../../testing/patch.ts';

const EXPLAINED = { kind: 'join-audit', join: 7, node: 3, cluster: 1, found: 'x', remedy: 'Do y.' };
const JOIN = {
  'ctrl1.state': { raft: LEADING, cluster: 1 },
  passed: 4,
  /** The sender and the join of the response to the state check. */
  response: { from: 3, join: 7 },
  /** Changes to the log record of a step that then fails, if any. */
  failure: null as object | null,
};

/** Runs the first steps of ctrl4's join, in which it issues ticket 4. */
function begin(s: typeof JOIN, bench: Bench): JoinChecks {
  const checks = bench.checker(JoinChecks);
  checks.onSend(0, 3, partial({ kind: 'join-check', join: 7, layer: 'network' }));
  for (const layer of STEPS.slice(0, s.passed)) {
    const { from, join } = layer === 'state' ? s.response : JOIN.response;
    for (const ticket of [4, 5]) {
      const message =
        layer === 'reservation'
          ? { kind: 'join-reserved', join, ticket }
          : { kind: 'join-finding', join, finding: { layer } };
      checks.onDeliver(from, 0, partial(message));
    }
    checks.onNote(0, partial({ ...EXPLAINED, layer, outcome: 'passed' }));
  }
  if (s.failure !== null)
    checks.onNote(0, partial({ ...EXPLAINED, layer: STEPS[s.passed], outcome: 'TIMEOUT', ...s.failure }));
  return checks;
}

testCases(
  'requires a complete join for a new member',
  { ...JOIN, refused: 5, member: { id: 3, incarnation: 4, suffrage: 'learner' } },
  (s, bench) => {
    const checks = begin(s, bench);
    checks.members.recordState(1, LEADING);
    checks.refused.add(`1/3/${s.refused}`);
    const raft = patched(LEADING, { 'configuration.members.3': s.member });
    checks.onStep(0, s.ctrl1.state, partial({ raft, cluster: 1 }));
  },
  [
    [SILENT, {}],
    [
      'Expected passed: network, state, consistency, reservation; seen no join of this node',
      { 'member.id': 4 },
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
    const checks = begin(s, bench);
    checks.onSend(0, s.next.node, partial({ ...s.next, kind: 'join-check' }));
    checks.onNote(0, partial(s.next));
  },
  [
    [SILENT, {}],
    [['no further step', 'no further step'], { failure: {} }],
    [['network next', 'network next'], { 'next.node': 2 }, { 'next.join': 8 }],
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
  { ...JOIN, failure: {}, isBound: true, end: { ...EXPLAINED, kind: 'join-ended', outcome: 'TIMEOUT' } },
  (s, bench) => {
    const checks = begin(s, bench);
    checks.members.recordState(1, follower(0, preparedDisk(0, s.isBound ? 4 : 3)));
    checks.onNote(0, partial(s.end));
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
    ['it is not bound', { ...joined, isBound: false }],
    [['seen no such join', 'it is not bound'], { ...joined, 'end.join': 8 }],
    ['entry passed [', { ...joined, passed: 5 }],
    [SILENT, { ...repeated, 'end.join': -1 }],
  ],
);
