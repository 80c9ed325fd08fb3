import { expect, it } from 'vitest';
import { always, defineSystem, run } from '../index.ts';
import { HiddenState } from '../process/process.ts';
import type { InvariantView } from './always.ts';

type View = InvariantView<{ role?: string; exitCode?: number }>;

function resultOf(holds: (world: View) => boolean) {
  const nodeWith = (state: object) => ({ timers: [], start: () => state, step: () => state });
  const nodes = { hidden: nodeWith(new HiddenState()), visible: nodeWith({ role: 'follower' }) };
  const system = defineSystem({ nodes, properties: [always('it holds', holds)] });
  return run(system.build(system.generate(1), true)).properties.find(({ id }) => id === 'it-holds');
}

it('an invariant that has read only fields of a program without a state is undecided', () => {
  const result = resultOf((world) => world.state('hidden')?.role !== 'leader');
  expect(result?.status).toBe('not-exercised');
  expect(result?.undecided).toContain("the option 'state'");
});

it.each<[string, (world: View) => boolean]>([
  ['a visible state too', (world) => world.nodes.every((name) => world.state(name)?.role !== 'leader')],
  ['whether the program is up', (world) => structuredClone(world.state('hidden')) !== null],
  ['its exit code', (world) => world.state('hidden')?.exitCode !== 1],
])('an invariant that reads %s holds', (_name, holds) => {
  expect(resultOf(holds)?.status).toBe('held');
});
