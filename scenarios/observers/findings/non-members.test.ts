import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { voters } from '../../properties/testing/builders.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import type { Patch } from '../../testing/patch.ts';
import { NonMembers } from './non-members.ts';

const BLANK = { cluster: 0, 'raft.durable.incarnation': 77, 'raft.configuration': { index: 0, members: [] } };
const EVICTED = { kind: 'evicted', node: 4, incarnation: 5, silentFor: 30 * SECOND };

/** Returns a cluster whose latest configuration lacks ctrl5. */
const withOutsider = (state: Patch = {}): FakeCluster =>
  new FakeCluster()
    .change([1], { 'raft.configuration': { index: 2, members: voters(4) } })
    .change([4], state);

function withPlainMembers(world: FakeCluster): FakeCluster {
  for (const node of world.nodes) node.state = asMember(node.state);
  return world;
}

function listed(world: FakeCluster, ...notes: object[]): string[] {
  const monitor = new NonMembers(world.facts);
  for (const note of notes) monitor.onNote(0, note as never);
  return monitor.list().map(({ node, status, found, remedy }) => `${node} ${status}: ${found}. ${remedy}`);
}

it('lists neither members nor nodes that are down', () => {
  expect({ members: listed(new FakeCluster()), stoppedNonMember: listed(withOutsider().stop(4)) }).toEqual({
    members: [],
    stoppedNonMember: [],
  });
});

it('lists a removed node, which needs an operator to join again unless it is a controller', () => {
  const removed = 'ctrl5 removed: removed from the cluster. Stop it; or wipe its disk and start it';
  expect(listed(withOutsider())).toEqual([`${removed}: it joins as a new member.`]);
  expect(listed(withPlainMembers(withOutsider({ 'raft.durable.removed': true })))).toEqual([
    `${removed}, then join it as a new member.`,
  ]);
  expect(listed(withOutsider({ ...BLANK, 'raft.durable.incarnation': 5 }), EVICTED)[0]).toMatch(
    'ctrl5 removed: evicted at 0:00.000000 after 30 s of silence',
  );
});

it('lists a node that only the recovery has started if it was evicted', () => {
  const world = withOutsider();
  world.recoveryFrom = 0;
  world.node(4).up = false;
  world.facts.absences.onConditions();
  world.node(4).up = true;
  expect(listed(world)).toEqual([]);
  expect(listed(world, EVICTED)).toEqual([expect.stringContaining('evicted')]);
});

it('explains why a blank node has not joined', () => {
  const expecting = (count: number) =>
    withOutsider({ ...BLANK, 'fixed.settings.discovery.bootstrapExpect': count });
  const refusal = { kind: 'join-ended', node: 4, found: 'too old', remedy: 'Upgrade it.' };
  expect(listed(expecting(6))[0]).toMatch('lower bootstrapExpect: it is 6, and there are 5.');
  expect(listed(expecting(5), { kind: 'gossip', node: 4 })[0]).toMatch('Check its seeds');
  expect(listed(expecting(5), refusal)).toEqual(['ctrl5 never-joined: too old. Upgrade it.']);
  expect(listed(expecting(5), refusal, { ...refusal, remedy: '' })[0]).toMatch('Check its seeds');
  expect(listed(withPlainMembers(expecting(5)))).toEqual([
    'ctrl5 never-joined: blank, and not joined. Join it, or stop it.',
  ]);
});

it('advises to replace a member without its disk only while a majority of the voters have theirs', () => {
  const wiped = (...nodes: number[]) => new FakeCluster().change(nodes, BLANK);
  const lost = 'ctrl1 never-joined: ctrl1 has lost its disk.';
  const learners = {
    'raft.configuration.members.1.suffrage': 'learner',
    'raft.configuration.members.2.suffrage': 'learner',
  };
  for (const world of [wiped(0, 1), wiped(0, 1).stop(2), wiped(0, 1, 2).change([3, 4], learners)])
    expect(listed(world)[0]).toBe(`${lost} Remove ctrl1, then let it join again.`);
  expect(listed(withPlainMembers(wiped(0)))).toEqual([`${lost} Remove ctrl1, then join it again.`]);
  expect(listed(wiped(0, 1, 2))[0]).toMatch('from a backup. Until then, keep the disks of ctrl4 and ctrl5:');
  expect(listed(wiped(0, 1, 2, 3))[0]).toMatch('keep the disk of ctrl5:');
  expect(listed(wiped(0, 1, 2, 3).change([4], { 'raft.durable.removed': true }))[0]).toMatch(
    /from a backup\.$/,
  );
});
