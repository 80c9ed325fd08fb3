import { expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../sim/index.ts';
import { finalNodeStates } from './final-node-states.ts';

/** Returns the displayed fields of a system's only node, which always has the given state. */
function shownOf(state: object): ReturnType<typeof finalNodeStates> {
  const system = defineSystem({
    nodes: { a: { timers: [], start: () => state, step: () => state } },
    properties: [always('all is well', () => true)],
    duration: SECOND,
    faults: [],
  });
  const world = createWorld(system.build(system.generate(1)));
  while (world.step());
  return finalNodeStates(world.view, null);
}

it('names the fields that it does not show', () => {
  const fields = 'abcdefghij'.split('').map((name, value) => [name, value] as const);
  const [shown] = shownOf(Object.fromEntries(fields));
  expect(shown?.facts).toMatchObject({ a: '0', h: '7', 'not shown': 'i, j' });
  expect(shown?.facts).not.toHaveProperty('i');
});

it('shows the values of a state, including lists and objects, truncated to fit', () => {
  const state = {
    leads: true,
    holder: null,
    list: [1, 2],
    transactions: { t1: { phase: 'prepared' } },
    seen: new Set(['a']),
    long: 'x'.repeat(50).split(''),
  };
  expect(shownOf(state)).toEqual([
    {
      node: 'a',
      condition: 'running',
      facts: {
        leads: 'true',
        holder: 'null',
        list: '[1,2]',
        transactions: '{t1:{phase:prepared}}',
        seen: '{$:Set,of:[a]}',
        long: `[${'x,'.repeat(19)}…`,
      },
    },
  ]);
});
