import { expect, it } from 'vitest';
import { specOf, startScripted } from '../../testing/scripted-run.ts';

it('applies the active faults to the links of a new node, and a flap from its next change on', () => {
  const world = startScripted({
    faults: [
      [1, { kind: 'isolate', node: 'a', for: 50 }],
      [2, { kind: 'heal', target: { from: 'a', to: 'c' } }],
      [3, { kind: 'flap', target: 'b', down: 10, up: 10 }],
    ],
  });
  const cutAt = (now: number) => {
    while (world.view.now < now) world.step();
    return (
      [
        [0, 3],
        [3, 0],
        [1, 3],
        [0, 2],
        [2, 0],
      ] as const
    )
      .map(([from, to]) => Number(world.view.link(from, to).cut))
      .join('');
  };
  while (world.view.now < 3) world.step();
  expect(specOf({ members: ['d'] }).system.nodes.map((node) => world.additions.node(node))).toEqual([3]);
  expect([3, 23, 53].map(cutAt)).toEqual(['11001', '11101', '00000']);
  expect(() => world.additions.fault({ kind: 'crash', node: 'e' })).toThrow('available: a, b, c, d');
});
