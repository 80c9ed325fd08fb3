import { expect, it } from 'vitest';
import type { LinkView } from '../../../sim/index.ts';
import { documented } from '../testing/controllers.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { Connections } from './connections.ts';

const SLOW_DISK = { kind: 'diskSlow', node: 'ctrl2', latency: [1, 1] } as const;

type Change = (world: FakeWorld, connectivity: Connectivity) => unknown;

const link =
  (change: Partial<LinkView>): Change =>
  (world) =>
    world.setOneWay(0, 1, change);
const node =
  (change: object): Change =>
  (world) =>
    Object.assign(world.node(1), change);
const slowDisk =
  (hasEnded: boolean): Change =>
  (_world, connectivity) =>
    connectivity.onFault(SLOW_DISK, hasEnded);

it.each<[string, string, number, ...Change[]]>([
  ['nothing', 'works', 0],
  ['a loss of 5 %', 'works', 0, link({ loss: 0.05 })],
  ['a loss of 6 %', 'degraded', 1, link({ loss: 0.06 })],
  ['a clog', 'broken', 1, link({ clogged: true })],
  ['a total loss', 'broken', 1, link({ loss: 1 })],
  ['a latency above the usual', 'degraded', 1, link({ latency: [0, 200_001] })],
  ['a cut in one direction', 'broken', 1, link({ cut: true })],
  ['a pause', 'broken', 1, node({ paused: true })],
  ['a crash behind a cut link', 'broken', 2, link({ cut: true }), node({ up: false })],
  ['a drift beyond the bound', 'degraded', 1, node({ ppm: 900_000 })],
  ['a slow disk', 'degraded', 1, slowDisk(false)],
  ['the end of a slow disk', 'works', 2, slowDisk(false), slowDisk(true)],
  [
    'the end of a slow disk during a save',
    'degraded',
    1,
    slowDisk(false),
    node({ savingSince: 1 }),
    slowDisk(true),
  ],
  [
    'the end of a clog that holds up the link',
    'works',
    800_000,
    link({ clogged: true }),
    (world) => world.holdUp(0, 1, 1e6),
    link({}),
  ],
])('after %s, a connection has the condition "%s" since %i', (_change, condition, since, ...changes) => {
  const world = new FakeWorld(2);
  for (const each of world.nodes) each.up = true;
  const connectivity = Connectivity.of(documented, world);
  const connections = new Connections(world, connectivity, [0, 1]);
  connections.refresh();
  for (const change of changes) {
    world.now += 1;
    change(world, connectivity);
    connections.refresh();
  }
  expect(connections.between(1, 0)).toMatchObject({ condition, since });
});
