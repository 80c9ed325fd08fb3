import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../sim/index.ts';
import type { InvariantView } from '../../sim/checks/invariants/always.ts';
import { START_OF_RUN } from '../../sim/format/text/run-times.ts';
import { valuesRead } from './property-reads.ts';

/** Returns the fields that a report shows for an invariant that fails once all nodes have started with these states. */
function shownFor<State>(
  states: Readonly<Record<string, State>>,
  holds: (world: InvariantView<State>) => boolean,
) {
  const nodes = Object.fromEntries(
    Object.entries(states).map(([name, state]) => [
      name,
      { timers: [], start: () => state, step: () => state },
    ]),
  );
  const invariant = always<State>(
    'it holds',
    (world) => world.nodes.some((name) => !world.state(name)) || holds(world),
  );
  const system = defineSystem({ nodes, faults: [], properties: [invariant] });
  const spec = system.build(system.generate(1));
  const world = createWorld(spec);
  while (world.step());
  const { violation } = world.result();
  if (violation === null) throw new Error('nothing is violated');
  return Object.fromEntries(
    valuesRead(spec.families, violation, world.view).map(({ node, fields }) => [node, fields]),
  );
}

it('shows the values that an invariant has read, and no other field or node', () => {
  const state = { lease: { holder: 'ann' }, beats: 7 };
  expect(shownFor({ ann: state, bob: state }, (world) => world.state('ann')?.lease.holder !== 'ann')).toEqual(
    {
      ann: { 'lease.holder': '"ann"' },
    },
  );
});

it('shows only the paths that differ if the invariant compares large states', () => {
  const [ann, bob] = [{ log: [1, 2, 3, 4, 5, 6, 7] }, { log: [1, 9, 3, 4, 5, 6, 7] }];
  const isSame = (world: InvariantView<typeof ann>) =>
    JSON.stringify(world.state('ann')) === JSON.stringify(world.state('bob'));
  expect(shownFor({ ann, bob }, isSame)).toEqual({ ann: { 'log[1]': '2' }, bob: { 'log[1]': '9' } });
});

it('shows the clock of each node whose clock an invariant has read', () => {
  const states = { ann: { until: 5 }, bob: { until: 5 } };
  const hasExpired = (world: InvariantView<typeof states.ann>) =>
    world.clock('ann') > (world.state('bob')?.until ?? 0) + 1e15;

  expect(shownFor(states, hasExpired)).toEqual({
    ann: { 'its clock': expect.stringMatching(/^\d+$/) as unknown },
    bob: { until: '5' },
  });
});

it('writes a clock as a time of the run beside a timestamp', () => {
  const ann = { until: START_OF_RUN + 1500 };
  expect(shownFor({ ann }, (world) => world.clock('ann') > (world.state('ann')?.until ?? 0))).toEqual({
    ann: { until: '0:01.500000', 'its clock': expect.stringMatching(/^\d+:\d\d\.\d{6}$/) as unknown },
  });
});
