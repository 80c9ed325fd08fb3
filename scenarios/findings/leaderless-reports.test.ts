import { expect, it } from 'vitest';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import { SECOND } from '../../sim/index.ts';
import { watchedScenario } from './testing/watched-scenario.ts';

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
