import { expect, it } from 'vitest';
import { Bench, partial } from '../../testing/checker-cases.ts';
import { CONDITION_CODES, LinkStates } from './link-states.ts';

it('gives each combination of conditions its own code, and rates a pair by its worst part', () => {
  const nodes = [{ paused: true }, { ppm: 501 }, {}];
  const links = [{ cut: true }, { clogged: true }, {}];
  const codes = new Set<number>();
  const { world, connectivity } = new Bench();
  const states = new LinkStates(connectivity, world);
  for (let combination = 0; combination < 81; combination += 1) {
    const [a = 0, b = 0, forth = 0, back = 0] = [1, 3, 9, 27].map(
      (unit) => Math.floor(combination / unit) % 3,
    );
    Object.assign(world.node(1), { paused: false, ppm: 0 }, nodes[a]);
    Object.assign(world.node(2), { paused: false, ppm: 0 }, nodes[b]);
    world.setOneWay(1, 2, links[forth] ?? {});
    world.setOneWay(2, 1, links[back] ?? {});
    const [before, since] = [states.between(1, 2), states.since(1, 2)];
    states.refresh();
    expect(states.between(1, 2)).toBe(before);
    world.conditionVersion += 1;
    world.now += 1;
    states.refresh();
    const expected = ['broken', 'unclear', 'works'][Math.min(a, b, forth, back)];
    expect(states.between(1, 2)).toEqual(expected);
    expect(states.since(2, 1)).toEqual(expected === before ? since : world.now);
    codes.add(states.conditions(1, 2)).add(states.conditions(1, 1));
  }
  expect(codes.size).toBe(81 + 3);
  expect(Math.min(...codes)).toBe(0);
  expect(Math.max(...codes)).toBe(CONDITION_CODES - 1);
});

it.each([
  ['diskSlow', true, 0, 'unclear'],
  ['diskSlow', true, -1, 'works'],
  ['diskSlow', false, 0, 'works'],
  ['diskFull', true, 0, 'works'],
])(
  'rates a node after %s (ended: %s) with a save since %d as "%s" until the save ends',
  (kind, ended, savingSince, expected) => {
    const { world, connectivity } = new Bench();
    const states = new LinkStates(connectivity, world);
    world.node(0).savingSince = savingSince;
    states.onFault(partial({ kind, node: 'ctrl1' }), ended);
    states.refresh();
    expect(states.condition(0)).toEqual(expected);
    expect(states.onSaveEnd(0)).toBe(expected === 'unclear');
    states.refresh();
    expect(states.condition(0)).toBe('works');
  },
);
