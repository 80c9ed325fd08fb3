import { expect, it } from 'vitest';
import { always, defineSystem, run } from '../../index.ts';
import { HiddenState } from '../../primitives/process/process.ts';
import type { InvariantView } from './always.ts';
import { testExcuse } from '../../testing/test-excuse.ts';
import { HIDDEN_STATE } from './track-access.ts';

type View = InvariantView<{ role?: string; exitCode?: number }>;

function resultOf(holds: (world: View) => boolean) {
  const nodeWith = (state: object) => ({ timers: [], start: () => state, step: () => state });
  const nodes = { hidden: nodeWith(new HiddenState()), visible: nodeWith({ role: 'follower' }) };
  const system = defineSystem({ nodes, properties: [always('it holds', holds)] });
  return run(system.build(system.generate(1), true));
}

testExcuse(HIDDEN_STATE, {
  alone: () => resultOf((world) => world.state('hidden')?.role !== 'leader'),
  withBug: () => resultOf((world) => world.state('hidden')?.role !== 'leader' && world.now === -1),
});

it.each<[string, (world: View) => boolean]>([
  ['a visible state too', (world) => world.nodes.every((name) => world.state(name)?.role !== 'leader')],
  ['whether the program is up', (world) => structuredClone(world.state('hidden')) !== null],
  ['its exit code', (world) => world.state('hidden')?.exitCode !== 1],
])('an invariant that reads %s holds', (_name, holds) => {
  expect(resultOf(holds).properties.find(({ id }) => id === 'it-holds')?.status).toBe('held');
});
