import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { balancerNode, isKeptFromLeader } from './balancer-of.ts';
import { LEADING, partial } from '../testing/checker-cases.ts';
import { FakeWorld } from '../testing/fake-world.ts';

it('finds the balancer among the nodes that are not members', () => {
  const worlds = [
    new FakeWorld(2, ['client1', 'balancer', 'dns']),
    new FakeWorld(0, ['balancer']),
    new FakeWorld(2, 1),
  ];
  expect(worlds.map(balancerNode)).toEqual([3, 0, -1]);
  expect(worlds.map((world) => isKeptFromLeader(world, 2))).toEqual([false, false, false]);
});

it.each<[boolean, Patch]>([
  [false, {}],
  [true, { 'backends.1.health': 0 }],
  [false, { 'backends.0.health': 0 }],
  [true, { 'fixed.settings.check': 'tcp' }],
  [false, { 'fixed.settings.check': 'tcp', 'connections.1.server': 0 }],
  [false, { 'fixed.settings.check': 'tcp', connections: [] }],
])('knows whether a client is kept from the leader (%s) with %j', (expected, variation) => {
  const world = new FakeWorld(2, ['balancer', 'dns']);
  const balancer = {
    fixed: { servers: [0, 1], settings: { mode: 'tcp', rise: 1 } },
    backends: [{ health: 1 }, { health: 1 }],
    connections: [
      { client: 6, server: 0 },
      { client: 7, server: 1 },
    ],
  };
  world.node(0).state = LEADING;
  world.node(2).state = partial(patched(balancer, variation));
  expect(isKeptFromLeader(world, 7)).toBe(expected);
});

it.each<[boolean, Patch]>([
  [false, {}],
  [true, { 'fixed.settings.forwarding': false }],
  [true, { 'raft.leader': -1 }],
  [true, { 'raft.durable.removed': true }],
])(
  'knows whether a follower behind plain checks keeps its client from the leader (%s) with %j',
  (expected, variation) => {
    const world = new FakeWorld(2, ['balancer']);
    const follower = {
      fixed: { settings: { forwarding: true } },
      raft: { role: { kind: 'follower' }, leader: 0, durable: { removed: false } },
    };
    world.node(1).state = partial(patched(follower, variation));
    world.node(2).state = partial({
      fixed: { servers: [0, 1], settings: { mode: 'tcp', rise: 1, check: 'tcp' } },
      backends: [{ health: 1 }, { health: 1 }],
      connections: [{ client: 7, server: 1 }],
    });
    expect(isKeptFromLeader(world, 7)).toBe(expected);
  },
);
