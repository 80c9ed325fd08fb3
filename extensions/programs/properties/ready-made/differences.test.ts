import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { differenceClues } from './differences.ts';

it('lists only the paths at which two values differ', () => {
  const ofAnn = { users: [{ name: 'eve', age: 3 }], size: 1 };
  const ofBob = { users: [{ name: 'eva', age: 3 }, 'new'], size: 1 };
  expect(differenceClues(['ann', ofAnn], ['bob', ofBob])).toEqual([
    {
      label: 'differs',
      lines: ['users[0].name: "eve" at ann, "eva" at bob', 'users[1]: nothing at ann, "new" at bob'],
    },
  ]);
});

it('has a clue exactly if two objects differ', async () => {
  const value = fc.jsonValue({ maxDepth: 2 }).map((json) => JSON.parse(JSON.stringify({ json })) as unknown);
  const isExact = fc.property(value, value, (one, other) => {
    expect(differenceClues(['a', one], ['b', structuredClone(one)])).toEqual([]);
    expect(differenceClues(['a', one], ['b', other])).toHaveLength(isDeepStrictEqual(one, other) ? 0 : 1);
  });
  await fc.assert(isExact, { seed: 1, numRuns: 100 });
});
