import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawnValues, smallerValues } from './drawn-values.ts';

const lists = fc.array(fc.nat(1000));
const fails = (list: number[]) => list.filter((item) => item > 990).length > 3;

it.each([1, -7, 99])("tries the values that fast-check's runner tries with the seed %i", async (seed) => {
  const [theirs, ours]: number[][][] = [[], []];
  const check = fc.assert(
    fc.property(lists, (list) => !fails(theirs[theirs.push(list) - 1])),
    { seed, numRuns: 9999 },
  );
  await expect(check).rejects.toThrow('Property failed');

  const values = drawnValues(lists, seed);
  let value;
  do ours.push((value = values.next().value).value);
  while (!fails(value.value));
  const smaller = smallerValues(lists, value);
  for (let next = smaller.next(); !next.done; next = smaller.next(fails(next.value))) ours.push(next.value);

  expect(ours).toEqual(theirs);
});
