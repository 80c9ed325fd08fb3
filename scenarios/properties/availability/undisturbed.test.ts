import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { context } from '../testing/builders.ts';
import { partial } from '../testing/checker-cases.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { UndisturbedPeriod } from './undisturbed.ts';

it.each<[number, Patch]>([
  [5, {}],
  [9, { heldUntil: 9 }],
  [5, { node: { up: false, starts: 0 } }],
  [5, { 'node.ppm': -500 }],
  [5, { 'node.ppm': 600, 'context.profile.clocks.driftPpm': 600 }],
  [5, { 'link.latency': [0, 6_000], 'context.profile.network.clientLatency': [0, 6_000] }],
  [5, { fault: 'diskSlow', ends: true }],
  ...[
    { 'node.up': false },
    { 'node.paused': true },
    { 'node.ppm': -501 },
    { 'link.cut': true },
    { 'link.clogged': true },
    { 'link.loss': 0.01 },
    { 'link.latency': [0, 5_001] },
    { fault: 'diskSlow' },
    { fault: 'diskFull' },
  ].map((fault): [number, Patch] => [Infinity, fault]),
])('is undisturbed from %d with %j', (expected, variation) => {
  const s = patched(
    { context, node: { up: true, starts: 1 }, link: {}, heldUntil: 0, fault: 'crash', ends: false },
    variation,
  );
  const world = new FakeWorld(2, 1);
  Object.assign(world.node(2), s.node);
  world.setOneWay(2, 0, s.link);
  world.holdUp(2, 0, s.heldUntil);
  const period = new UndisturbedPeriod(s.context, world);
  period.onFault(partial({ kind: s.fault }), false);
  if (s.ends) period.onFault(partial({ kind: s.fault }), true);
  for (const now of [5, 6]) {
    world.now = now;
    period.refresh();
  }
  expect(period.from).toBe(expected);
});
