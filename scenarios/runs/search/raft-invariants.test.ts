import { expect, it } from 'vitest';
import type { ClusterFamily, MemberState } from '../../properties/cluster.ts';
import {
  asLeader,
  configure,
  follower,
  noop,
  preparedDisk,
  voters,
  withEntries,
} from '../../properties/testing/builders.ts';
import { MonitorFixture } from '../../properties/testing/monitor-fixture.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import {
  HISTORY_INVARIANTS,
  LEASE_INVARIANTS,
  MEMBERSHIP_INVARIANTS,
  READ_INVARIANTS,
  STATE_INVARIANTS,
} from './raft-invariants.ts';

const memberOf = (node: number): MemberState =>
  patched(follower(node, withEntries(preparedDisk(node), noop(2), noop(2))), {
    'durable.vote': 0,
    'durable.log.entries.0': { kind: 'command', term: 2, command: 'x' },
    commit: 2,
    replica: { applied: 2, machine: ['x'] },
  });

/** ctrl1 leads term 2. All members have the entries up to 3, and have applied those up to 2. */
const CLUSTER = [
  asLeader(memberOf(0), [0, 3, 3], { firstIndex: 2, quorumSentAt: 0 }),
  memberOf(1),
  memberOf(2),
];
const FAMILIES = [
  ...STATE_INVARIANTS,
  ...HISTORY_INVARIANTS,
  ...MEMBERSHIP_INVARIANTS,
  ...LEASE_INVARIANTS,
  ...READ_INVARIANTS,
];

function fixtureOf(sentence: string): MonitorFixture {
  const fixture = new MonitorFixture(
    FAMILIES.find(({ properties }) => properties[0]?.sentence.includes(sentence)) as ClusterFamily,
    3,
    0,
  );
  CLUSTER.forEach((state, node) => fixture.startWith(node, state));
  expect(fixture.violated).toEqual([]);
  return fixture;
}

const compacted = (baseIndex: number, baseTerm: number) => ({ baseIndex, baseTerm, entries: [], length: 0 });
const CHANGE = { '0.durable.log.entries.1': configure(2, voters(2)), '0.configuration.index': 3 };
const LOST = { '1.durable.log.length': 0, '1.commit': 1, '2.durable.log.length': 0, '2.commit': 1 };

it.each<[string, string | undefined, Patch]>([
  ['at most one leader', 'ctrl1 and ctrl2 lead term 2', { '1.role.kind': 'leader' }],
  ['at most one leader', undefined, { '1.role.kind': 'leader', '1.durable.term': 3 }],
  [
    'votes of a quorum',
    'ctrl1 leads term 2 without the votes of ctrl2, ctrl3',
    { '1.durable.term': 1, '2.durable.vote': 2 },
  ],
  ['votes of a quorum', undefined, { '1.durable.term': 1, '2.durable.vote': 2, '2.durable.term': 3 }],
  ['votes of a quorum', undefined, { ...CHANGE, '1.durable.term': 1, '2.durable.vote': 2 }],
  [
    'share an entry',
    'ctrl1 and ctrl2 agree at 3 and differ at 2',
    { '1.durable.log.entries.0.command': 'y' },
  ],
  [
    'share an entry',
    'ctrl1 and ctrl2 agree at 2 and differ at 2',
    { '1.durable.log.entries': [noop(2), noop(3)] },
  ],
  ['share an entry', undefined, { '1.durable.log': compacted(3, 2), '2.durable.log': compacted(3, 1) }],
  ['logs of a quorum', 'ctrl2 has committed 4, beyond its log', { '1.commit': 4 }],
  ['logs of a quorum', 'ctrl1 has committed 2, which ctrl2 and ctrl3 lack', LOST],
  ['logs of a quorum', undefined, { ...LOST, '1.durable.log.length': 1 }],
  ['logs of a quorum', undefined, { ...LOST, ...CHANGE }],
  [
    'logs of a quorum',
    undefined,
    {
      ...LOST,
      '0.configuration.members.1.suffrage': 'nonvoter',
      '0.configuration.members.2.suffrage': 'nonvoter',
    },
  ],
  [
    'all that is committed',
    'ctrl1 leads term 2 without entry 2, which ctrl2 has committed',
    { '1.durable.log': compacted(2, 1) },
  ],
  ['all that is committed', undefined, { '1.durable.log': compacted(2, 3), '1.durable.term': 3 }],
  ['same commands', 'ctrl1 has [x] at 2, ctrl2 [x,y] at 2', { '1.replica.machine.1': 'y' }],
  [
    'same commands',
    'ctrl1 has [x,y] at 2, ctrl2 [x,z] at 3',
    { '0.replica.machine.1': 'y', '1.replica': { applied: 3, machine: ['x', 'z'] } },
  ],
  ['same commands', undefined, { '1.replica': { applied: 3, machine: ['x', 'z'] } }],
  [
    'what its peers have',
    'ctrl1 counts on entry 3 at ctrl2, which lacks it',
    { '1.durable.log.entries.1.term': 1 },
  ],
  ['what its peers have', undefined, { '1.durable.log.length': 1, '1.durable.term': 3 }],
  ['takes back', 'ctrl2 is back in term 1, after 2', { '1.durable.term': 1 }],
  ['takes back', 'ctrl2 has given up its vote in term 2', { '1.durable.vote': 1 }],
  ['takes back', 'ctrl2 has committed 1, after 2', { '1.commit': 1 }],
  ['takes back', undefined, { '1.durable.vote': 1, '1.durable.term': 3 }],
  [
    'last configuration',
    'ctrl1 uses the configuration at 1, not at 3',
    { ...CHANGE, '0.configuration.index': 1 },
  ],
  [
    'one change at a time',
    'ctrl1 has appended a change at 3 before 2 is committed',
    { ...CHANGE, '0.commit': 1 },
  ],
  ['one change at a time', undefined, CHANGE],
  ['one change at a time', undefined, { ...CHANGE, '0.role.firstIndex': 4 }],
  [
    'only voters',
    'ctrl2 is a pre-candidate, and not a voter',
    { '1.role.kind': 'pre-candidate', '1.configuration.members.1.suffrage': 'nonvoter' },
  ],
  ['only voters', undefined, { '1.role.kind': 'candidate', '2.configuration.members': [] }],
  [
    'lease lasts',
    'ctrl1 holds a lease while ctrl2 leads term 3',
    { '1.role.kind': 'leader', '1.durable.term': 3 },
  ],
  ['lease lasts', undefined, { '1.role.kind': 'leader', '2.durable.term': 3 }],
  ['lease lasts', undefined, { '1.role.kind': 'leader', '1.durable.term': 3, '0.role.leaseForfeited': true }],
  ['what its peers have', undefined, { '0.durable.log': compacted(4, 2) }],
  [
    'one change at a time',
    'ctrl1 has appended a change at 3 before 2 is committed',
    { ...CHANGE, '0.durable.log.entries.0': configure(2, voters(3)), '0.role.firstIndex': 1, '0.commit': 1 },
  ],
])('the invariant "%s" sees: %s (case %#)', (sentence, seen, patch) => {
  const fixture = fixtureOf(sentence);
  const states = patched(CLUSTER, patch);
  states.forEach((state, node) => (fixture.world.node(node).state = state));
  states.forEach((state, node) => fixture.release(node, state));
  expect(fixture.violations[0]?.detail.seen).toBe(seen);
});

it.each([
  [0, 1, 1, 1],
  [1, 1, 0, 1],
  [0, 0, 0, 0],
])('judges a read of %i commands, %i µs after the first write', (answer, delay, violations, checked) => {
  const fixture = fixtureOf('a read shows');
  const respond = (response: object): void => {
    fixture.respond(
      0,
      fixture.request(0, { kind: 'open-session', tag: 1 }),
      response as Parameters<MonitorFixture['respond']>[2],
    );
  };
  respond({ kind: 'result', result: 1 });
  fixture.pass(delay);
  respond({ kind: 'answer', answer });
  expect(fixture.violated).toHaveLength(violations);
  expect(fixture.exercised.size).toEqual(checked);
});

it('lets a member cast one vote in a term that it has entered without voting', () => {
  const fixture = fixtureOf('takes back');
  const violations = [-1, 2, 0].map((vote) => {
    fixture.release(1, patched(memberOf(1), { 'durable.term': 3, 'durable.vote': vote }));
    return fixture.violated.length;
  });
  expect(violations).toEqual([0, 0, 1]);
});
