import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import controllers from './testing/controllers.ts';
import members from './testing/members.ts';
import operatedControllers from './testing/operated-controllers.ts';
import operatedMembers from './testing/operated-members.ts';

it.each([
  { name: 'whole controllers', system: controllers, seeds: [1, 13] },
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
