import { expect, it } from 'vitest';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import { resolveSymbol } from './resolve-symbol.ts';

it('resolves @leader to the leader of the highest term, if there is one', () => {
  const world = new FakeCluster();
  expect(resolveSymbol('@leader', world, 5)).toEqual([]);
  world.change([0, 2, 4], { 'raft.role.kind': 'leader' }).change([0], { 'raft.durable.term': 2 });
  for (world.events = 0; world.events < 5; world.events += 1)
    expect(resolveSymbol('@leader', world, 5)).toEqual([0]);
});

it('rotates the running followers with the events, puts paused ones last, and keeps learners apart', () => {
  const world = new FakeCluster().stop(0).change([4], { 'raft.configuration.members.4.suffrage': 'learner' });
  world.node(2).paused = true;
  expect(resolveSymbol('@follower', world, 5)).toEqual([1, 3, 2]);
  world.events = 7;
  expect(['@follower', '@learner', '@other'].map((symbol) => resolveSymbol(symbol, world, 5))).toEqual([
    [3, 1, 2],
    [4],
    [],
  ]);
});
