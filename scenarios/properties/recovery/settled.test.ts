import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import { asLeader, follower, machineWith, noop, preparedDisk, withEntries } from '../testing/builders.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { LogGrowth, reachabilityIn, whyUnsettled } from './settled.ts';

const memberOf = (node: number) =>
  patched(follower(node, withEntries(preparedDisk(node), noop(2))), {
    leader: 0,
    commit: 2,
    'replica.applied': 2,
  });
const SETTLED = [asLeader(memberOf(0), [0, 2, 2], { quorumSentAt: 0 }), memberOf(1), memberOf(2)];

/** ctrl3 is slow and cut off. */
const connectivity: Partial<Connectivity> = {
  keepsUp: (node) => node !== 2,
  heldSince: (_kind, _from, to) => to !== 2,
};

it.each<[string | null, Patch]>([
  [null, { '2.role.kind': 'leader', '2.commit': 1 }],
  [null, { '1.durable.incarnation': 9, '1.durable.removed': true, '1.commit': 1 }],
  [
    null,
    { '0.role.proposals': [{ index: 3 }], '0.role.progress.1.inflight': [3], '0.configuration.index': 2 },
  ],
  [null, { '0.replica.applied': 3, '0.replica.machine': machineWith(1) }],
  ['there is no leader', { 0: undefined }],
  ['there are several leaders: ctrl1, ctrl2', { '1.role.kind': 'leader' }],
  ['ctrl1 leads without a lease', { '0.fixed.lease': 0 }],
  ['a change of membership is still in flight', { '0.configuration.index': 3 }],
  ['a leadership transfer is still in progress', { '0.role.transfer': {} }],
  ['ctrl1 has committed 1 of 2', { '0.commit': 1 }],
  ['ctrl1 has applied 1 of 2', { '0.replica.applied': 1 }],
  ['ctrl1 has 2 proposals left over', { '0.role.proposals': [{ index: 1 }, { index: 2 }] }],
  ['ctrl1 has 2 reads left over', { '0.role.reads': [{}, {}] }],
  ['ctrl2 is a member and believes that it was removed', { '1.durable.removed': true }],
  ['ctrl2 does not know the leader', { '1.leader': -1 }],
  ['ctrl2 is in term 3', { '1.durable.term': 3 }],
  ['ctrl2 has a log up to 1 instead of 2', { '1.durable.log.length': 0 }],
  ['ctrl2 has a log up to 3 instead of 2', { '1.durable.log.length': 2 }],
  ['ctrl2 has another entry at 2', { '1.durable.log.entries.0.term': 1 }],
  ['ctrl2 has committed 1 of 2', { '1.commit': 1 }],
  ['ctrl2 has applied 1 of 2', { '1.replica.applied': 1 }],
  ['ctrl2 has another configuration', { '1.configuration.members.length': 2 }],
  ['ctrl2 has another replicated state', { '1.replica.machine': machineWith(1) }],
  ['ctrl1 does not know that ctrl2 is up to date', { '0.role.progress.1.match': 1 }],
  ['ctrl1 does not know that ctrl2 is up to date', { '0.role.progress.1.inflight': [2] }],
  [
    'ctrl2 has not been promoted',
    { '0.configuration.members.1.suffrage': 'staging', '1.configuration.members.1.suffrage': 'staging' },
  ],
])('finds what keeps a cluster from being settled: %s (case %#)', (reason, patch) => {
  const world = new FakeWorld(3);
  patched(SETTLED, patch).forEach((state, node) => (world.node(node).state = state));
  const obstacle = whyUnsettled(
    world,
    reachabilityIn(world, connectivity as Connectivity),
    new LogGrowth(10),
  );
  expect(obstacle?.what ?? null).toBe(reason);
  const named = Array.from(reason?.match(/ctrl\d/g) ?? []);
  expect(obstacle?.nodes.map((node) => world.name(node)) ?? []).toEqual(expect.arrayContaining(named));
});

it('requires only the entries that have had time to travel, once a leader has been observed for that long', () => {
  const growth = new LogGrowth(10);
  expect([0, 5, 10, 14, 15].map((now) => growth.sample(now, 1, 100 + now))).toEqual([
    100, 105, 100, 100, 105,
  ]);
  expect(growth.sample(16, 2, 116)).toBe(116);
});
