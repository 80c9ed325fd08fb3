import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import { clusterSystem } from './testing/cluster-system.ts';
import { WATCHED_PROPERTIES } from './testing/documented/specifications.ts';
import members from './testing/members.ts';
import operatedControllers from './testing/operated-controllers.ts';
import operatedMembers from './testing/operated-members.ts';

function controllersWith(settings: Record<string, number>) {
  const system = clusterSystem('controller');
  const generate = system.generate.bind(system);
  system.generate = (seed, length) => generate(seed, length, settings);
  return system;
}

it.each([
  { name: 'whole controllers', system: controllersWith({ watched: 0 }), seeds: [1, 13] },
  { name: 'services on lockstep/raft', system: members, seeds: [2, 4, 21] },
])(
  '$name survive the faults of a few seeds, and then serve through each member',
  async ({ system, seeds }) => {
    for (const seed of seeds) {
      const { violation, properties } = await runSystem(system, seed);
      const checked = properties.filter(({ exercised }) => exercised > 0).map(({ id }) => id);
      expect(violation, `seed ${seed}`).toBeNull();
      expect(checked, `seed ${seed}`).toEqual(
        expect.arrayContaining(['each-member-serves', 'acknowledged-is-kept']),
      );
    }
  },
);

it.each([
  { name: 'whole controllers', system: operatedControllers },
  { name: 'services on lockstep/raft', system: operatedMembers },
])("$name keep their writes and their service through an operator's drawn actions", async ({ system }) => {
  const { violation, properties } = await runSystem(system, 1);
  const checked = properties.filter(({ exercised }) => exercised > 0).map(({ id }) => id);
  expect(violation).toBeNull();
  expect(checked).toEqual(expect.arrayContaining(['majority-serves', 'acknowledged-is-kept']));
});

it('watched controllers keep the four documented promises, and each is exercised', async () => {
  const { violation, properties } = await runSystem(controllersWith({ watched: 1 }), 2);
  expect(violation).toBeNull();
  expect(properties.filter(({ exercised }) => exercised > 0).map(({ id }) => id)).toEqual(
    expect.arrayContaining(WATCHED_PROPERTIES),
  );
});
