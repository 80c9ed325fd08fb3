import { expect, it } from 'vitest';
import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { SECOND } from '../../../sim/index.ts';
import { watchedScenario } from './testing/watched-scenario.ts';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import { watchLeaderlessReports } from './leaderless-reports.ts';

it.each([
  ['stopped', '{ at: 35s, crash: ctrl3 }'],
  ['leader-known', '{ at: 33s, heal: all }'],
  ['ongoing', ''],
])("gives the same length as the operator's table for an episode that ends as: %s", (ending, faults) => {
  const lines = [
    'name: alone',
    'summary: a controller has no leader',
    'system: controllers',
    'cluster: { nodes: 3, config: { raft: { warnWhenLeaderlessFor: 10s } } }',
    'workload: { clients: 1, rate: 0/s }',
    'duration: 45s',
    'recovery: 0s',
    `faults: [{ at: 10s, isolate: ctrl3 }, ${faults}]`,
  ];
  const { view, attention } = watchedScenario(lines.join('\n'), 1);
  const episode = view?.episodes.shown.find(({ length }) => length > 12 * SECOND);
  expect(episode).toMatchObject({ node: 'ctrl3', ending });
  expect(attention?.remarks).toContainEqual({
    kind: 'leaderless',
    text: `ctrl3 logged a warning: no leader for ${durationOfMicros(Number(episode?.length))}`,
  });
});

it('groups the controllers by their most severe level, with the longest episode of each group', () => {
  const world = new FakeCluster();
  const watcher = watchLeaderlessReports(world.facts);
  const step = (node: number, now: number, since: number, leaderSeenAt = -1): void => {
    world.now = now * 1e6;
    world.change([node], { leaderless: { since: since * 1e6, leaderSeenAt: leaderSeenAt * 1e6 } });
    watcher.onStep?.(node, undefined, world.state(node) as never, null);
  };
  const log = (node: number, level: string, seconds: number) =>
    watcher.onNote?.(node, { kind: 'leaderless', level, timeSinceLeader: seconds * 1e6 } as never);
  expect(watcher.findings()).toEqual([]);
  log(2, 'warning', 3);
  log(2, 'warning', 2);
  expect(watcher.findings()[0]?.text).toBe('ctrl3 logged a warning: no leader for 3 s');
  log(0, 'warning', 1);
  for (const level of ['warning', 'critical', 'warning']) log(1, level, 1);
  step(1, 5, 0);
  step(0, 5, 2);
  step(0, 10, 2, 9);
  step(0, 14, -1);
  step(0, 20, 19);
  expect(watcher.findings()[0]?.text).toBe(
    'ctrl2 logged CRITICAL: no leader for 20 s; ctrl1 and ctrl3 logged a warning: no leader for up to 7 s',
  );
});
