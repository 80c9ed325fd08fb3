import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import controllers from './testing/controllers.ts';
import members from './testing/members.ts';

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
