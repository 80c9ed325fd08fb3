import { expect, it } from 'vitest';
import { createWorld } from '../../../sim/index.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { prepare } from '../../system/prepare.ts';
import { clusterFormatters } from './cluster-labels.ts';

it("shows each controller's list, whether it leads, and its warnings", () => {
  const world = createWorld(prepare(generateRun(openScenario('leaderless-warning'), 1), []));
  const { view } = world;
  const nodes = Array.from({ length: view.nodeCount }, (_, node) => node);
  const words = clusterFormatters(nodes.map((node) => view.name(node)));
  const levels = new Set<unknown>();
  let led = 0;
  while (world.step()) {
    if (view.events % 500 !== 0) continue;
    const answers = nodes.map((node) => {
      const state = view.isUp(node) ? view.state(node) : undefined;
      return state === undefined ? undefined : words.operator?.(state, view.localClock(node));
    });
    const healthy = answers.filter((answer) =>
      /^200/.test(JSON.stringify(answer?.['health check'] ?? '').slice(1)),
    );
    expect(healthy.length).toBeLessThanOrEqual(1);
    for (const answer of answers) if (answer !== undefined) levels.add(answer['leaderless warning']);
    const [leader] = healthy;
    if (leader === undefined) continue;
    led += 1;
    const listed = Object.entries(leader['list controllers'] ?? {});
    expect(listed.filter(([, role]) => role === 'leader, online')).toHaveLength(1);
    expect(listed.every(([name]) => /^ctrl\d+$/.test(name))).toBe(true);
  }
  expect(led).toBeGreaterThan(10);
  expect(levels).toEqual(new Set(['none', 'warning', 'critical']));
});
