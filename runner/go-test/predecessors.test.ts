import fc from 'fast-check';
import { expect, it } from 'vitest';
import { NEEDS_PREDECESSORS } from '../../reports/go-test/test-verdict.ts';
import { testExcuse } from '../../sim/testing/test-excuse.ts';
import { neededPredecessors, patternOf } from './predecessors.ts';

const testsUpTo = (length: number) => Array.from({ length }, (_, at) => ({ pattern: `^TestNumber${at}$` }));

it('finds the one test that another needs, without exceeding the limit of arguments', async () => {
  const property = fc.asyncProperty(fc.integer({ min: 1, max: 1000 }), fc.nat(), async (length, at) => {
    const earlier = testsUpTo(length);
    const setup = earlier[at % length];
    const needed = await neededPredecessors(earlier, [], (some) =>
      Promise.resolve(patternOf(some).length < 8000 && some.includes(setup)),
    );
    expect(needed).toEqual([setup]);
  });
  await fc.assert(property, { seed: 1 });
});

it('keeps all of several tests that another needs', async () => {
  const earlier = testsUpTo(20);
  const property = fc.asyncProperty(fc.subarray(earlier, { minLength: 2, maxLength: 3 }), async (setups) => {
    const needed = await neededPredecessors(earlier, [], (some) =>
      Promise.resolve(setups.every((each) => some.includes(each))),
    );
    expect(needed).toEqual(expect.arrayContaining(setups));
  });
  await fc.assert(property, { seed: 1 });
});

it.each<[string, (isAlone: boolean, seed: number) => boolean]>([
  ['always fails', () => false],
  ['passes alone with another seed', (isAlone, seed) => !isAlone || seed === 10],
  ['passes after the others only by chance', (isAlone, seed) => !isAlone && seed <= 5],
])('does not excuse a test that %s', async (_, passes) => {
  const needed = await neededPredecessors(testsUpTo(4), [1], (some, seed) =>
    Promise.resolve(passes(some.length === 0, seed)),
  );

  expect(needed).toBeNull();
});

/** A test that fails alone, and after the earlier ones with these seeds. */
async function dependentTest(...failedSeeds: readonly number[]) {
  const needed = await neededPredecessors(testsUpTo(4), [1], (some, seed) =>
    Promise.resolve(some.length > 0 && !failedSeeds.includes(seed)),
  );
  return needed === null
    ? { causes: [], violation: 'it fails alone' }
    : { causes: [NEEDS_PREDECESSORS.cause], violation: null };
}

testExcuse(NEEDS_PREDECESSORS, { alone: () => dependentTest(), withBug: () => dependentTest(3, 5, 7) });
