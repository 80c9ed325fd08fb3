import { expect, it } from 'vitest';
import { HiddenState, UnseenState } from '../../primitives/process/process.ts';
import { manualWorld } from '../../testing/manual-world.ts';
import { stateViewOf } from './state-view.ts';

it('hides placeholder states, and finds nodes that are added later', () => {
  const { view } = manualWorld({ state: (node) => [new HiddenState(), new UnseenState()][node] ?? node });
  const world = stateViewOf(view);
  expect(world.nodes.map((name) => world.state(name))).toStrictEqual([{}, undefined, 2]);
  expect(() => world.state('d')).toThrow('available: a, b, c');
  Object.assign(view, { nodeCount: 4 });
  expect(world.state('d')).toBe(3);
  Object.assign(view, { nodeCount: 5 });
  expect(world.nodes).toHaveLength(5);
  expect(world.nodes).toBe(world.nodes);
});
