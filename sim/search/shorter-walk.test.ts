import { expect, it } from 'vitest';
import { shorterWalk } from './shorter-walk.ts';
import { SmallSpace, nameOfMove, subjectOf } from './testing/small-space.ts';

it.each([
  ['1 2 1', 4, '2 2'],
  ['1 2', 3, '1 2'],
  ['1 7 -7 2', 3, '1 2'],
  ['1 1 1 3 1 1 1', 9, '3 3 3'],
])('shortens the additions %s, whose sum must not be %i', (walk, forbidden, shortest) => {
  const space = new SmallSpace(
    subjectOf(
      [
        {
          requests: [...new Set(walk.split(' '))],
          step: (sum: number, input) => sum + Number('body' in input && input.body),
        },
      ],
      { invariants: [{ id: '', holds: (world) => world.state('a') !== forbidden }] },
    ),
  );
  const names = (terms: string) => terms.split(' ').map((term) => `request a ${term}`);
  expect(shorterWalk(space, space.follow(...names(walk)).moves).map(nameOfMove)).toEqual(names(shortest));
});
