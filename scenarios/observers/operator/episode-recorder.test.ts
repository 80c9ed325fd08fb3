import { expect, it } from 'vitest';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import { patched } from '../../testing/patch.ts';
import { EpisodeRecorder } from './episode-recorder.ts';

it('shows five episodes: the ongoing ones and then the finished ones, each longest first and in true time', () => {
  const world = new FakeCluster()
    .change([0], { 'leaderless.since': 90 })
    .change([1], { 'leaderless.since': 0 })
    .change([2], { 'leaderless.since': 100 })
    .change([3], { 'leaderless.since': 0, 'leaderless.leaderSeenAt': 0 });
  world.now = 100;
  world.node(4).offset = 1_000;
  const recorder = new EpisodeRecorder(world);
  expect(recorder.excerpt().total).toBe(2);
  for (const length of [20, 60, 10, 30, 50, 40])
    recorder.onEnded(4, { since: 1_005, length, level: 'warning' });
  const { shown, total } = recorder.excerpt();
  expect(total).toBe(8);
  expect(shown.map(({ node, ending, at, length }) => `${node} ${ending} at ${at} after ${length}`)).toEqual([
    'ctrl2 ongoing at 100 after 100',
    'ctrl1 ongoing at 100 after 10',
    'ctrl5 leader-known at 65 after 60',
    'ctrl5 leader-known at 55 after 50',
    'ctrl5 leader-known at 45 after 40',
  ]);
});

it('ends an episode at a stop, and at a step that drops it without adding it to the history', () => {
  const world = new FakeCluster();
  world.now = 100;
  const led = asController(world.state(0)) ?? expect.unreachable();
  const leaderless = patched(led, { 'leaderless.since': 40 });
  const recorder = new EpisodeRecorder(world);
  recorder.onStop(0, led);
  recorder.onStep(0, undefined, led);
  recorder.onStep(0, led, patched(led, { 'leaderless.since': -1 }));
  for (const change of [{ 'leaderless.since': 0 }, { 'leaderless.history': [] }])
    recorder.onStep(0, leaderless, patched(led, change));
  recorder.onStep(1, leaderless, led);
  recorder.onStop(2, leaderless);
  expect(recorder.excerpt()).toMatchObject({
    total: 2,
    shown: [
      { node: 'ctrl2', ending: 'removed', length: 60 },
      { node: 'ctrl3', ending: 'stopped', length: 60 },
    ],
  });
});
