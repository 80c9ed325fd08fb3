import { expect, it } from 'vitest';
import { Connectivity } from './connectivity.ts';
import { context } from '../testing/builders.ts';
import { FakeWorld } from '../testing/fake-world.ts';

const NOW = 200_000;

it.each<[string, { node?: object; link?: object; heldUntil?: number }]>([
  ['works steady', { node: { ppm: 500, savingSince: 100_000 }, heldUntil: NOW + 5_000 }],
  ['works steady', { node: { ppm: -500 } }],
  ['works', { link: { loss: 0.05 } }],
  ['', { link: { loss: 0.06 } }],
  ['', { link: { cut: true } }],
  ['', { link: { clogged: true } }],
  ['', { link: { latency: [0, 5_001] } }],
  ['', { heldUntil: NOW + 5_001 }],
  ['', { node: { up: false } }],
  ['', { node: { paused: true } }],
  ['', { node: { ppm: 501 } }],
  ['', { node: { ppm: -501 } }],
  ['', { node: { savingSince: 0 } }],
])('rates a connection as "%s" with %j at either end', (expected, { node, link = {}, heldUntil = 0 }) => {
  for (const [from, to] of [
    [0, 1],
    [1, 0],
  ] as const) {
    const world = Object.assign(new FakeWorld(2), { now: NOW });
    for (const each of world.nodes) each.up = true;
    Object.assign(world.node(from), node);
    world.setOneWay(from, to, link);
    world.holdUp(from, to, heldUntil);
    const connectivity = Connectivity.of(context, world);
    connectivity.onConditions();
    expect(
      (['works', 'steady'] as const)
        .filter((level) => connectivity.heldSince(level, from, to, NOW))
        .join(' '),
    ).toBe(expected);
    expect(connectivity.allWork([0, 1], NOW)).toBe(expected !== '');
    expect(connectivity.allWork([0, 1], NOW - 1)).toBe(false);
  }
});
