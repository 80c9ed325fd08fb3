import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { voters } from '../../properties/testing/builders.ts';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import { severalClusters, watchFullDisks, watchReturns } from './members.ts';

it('counts how often each member has stopped with a full disk', () => {
  const watcher = watchFullDisks(new FakeCluster().facts);
  for (const node of [1, 5, 1, 2]) watcher.onStop?.(node, 'disk full');
  watcher.onStop?.(2, null);
  expect(watcher.findings().map(({ text }) => text)).toEqual([
    'ctrl2 stopped 2 times: its disk was full',
    'ctrl3 stopped once: its disk was full',
  ]);
});

it('names the running members of separate clusters, and advises to keep the largest', () => {
  expect(severalClusters(new FakeCluster().stop(4).change([0], { cluster: 2 }).facts)).toEqual([
    {
      kind: 'several-clusters',
      text: '2 clusters exist, each with its own data: ctrl2, ctrl3 and ctrl4 in one, ctrl1 in another',
      remedy: 'Keep one of them. To keep the first, wipe and restart ctrl1: a blank controller joins it.',
    },
  ]);
  expect(
    severalClusters(new FakeCluster().change([0], { cluster: 0, 'raft.configuration.members': [] }).facts),
  ).toEqual([]);
});

/** Commits a configuration in each second: ctrl5 is missing at 2 s and 4 s, and back at 3 s and 5 s. */
function returnsOf(
  requests: readonly (readonly [seconds: number, kind: string, node?: string])[],
  { committed = true, isUp = true, stops = false, isStale = false } = {},
): string[] {
  const world = new FakeCluster({
    'plan.requests': requests.map(([at, kind, node = 'ctrl5']) => ({
      at: at * SECOND,
      body: { kind, node },
    })),
  });
  const watcher = watchReturns(world.facts);
  world.node(4).up = isUp;
  for (const size of [5, 4, 5, 4, 5]) {
    world.now += SECOND;
    const configuration = { index: isStale ? 1 : world.now, members: voters(size), removed: [] };
    watcher.onNote?.(0, { kind: 'configuration', committed, configuration });
    if (stops) watcher.onStop?.(4, null);
  }
  return watcher.findings().map(({ text }) => text);
}

it('reports the first return of a running node whose removal was the last request for it', () => {
  const between = (from: number) => [
    `ctrl5 was removed at 0:0${from}.000000, and joined again by itself at 0:0${from + 1}.000000`,
  ];
  expect(
    returnsOf([
      [2, 'remove'],
      [2, 'promote'],
      [2, 'join', 'ctrl4'],
      [9, 'join'],
    ]),
  ).toEqual(between(2));
  expect(returnsOf([[3, 'remove']])).toEqual(between(4));
  expect(
    returnsOf([
      [2, 'remove'],
      [3, 'join'],
    ]),
  ).toEqual([]);
  expect(returnsOf([[0, 'remove', 'ctrl4']])).toEqual([]);
  for (const change of [{ committed: false }, { isUp: false }, { stops: true }, { isStale: true }])
    expect(returnsOf([[2, 'remove']], change)).toEqual([]);
});

it('does not count the stopped members that a blank controller knows as a cluster', () => {
  const world = new FakeCluster()
    .stop(0)
    .change([4], { cluster: 0, 'raft.configuration.members': voters(1) });
  expect(severalClusters(world.facts)).toEqual([]);
});
