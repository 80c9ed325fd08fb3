import { expect, it } from 'vitest';
import { NEEDS_PREDECESSORS } from '../../../go/test-reports/test-verdict.ts';
import { testExcuse } from '../../../../../sim/testing/test-excuse.ts';
import { dependentTests } from './dependent-tests.ts';

/** Whether a test that has failed alone with the seed 1 counts as dependent. */
async function isDependent(
  passes: (isAlone: boolean, seed: number) => boolean,
  failure = 'check',
  lacks = [],
) {
  const first = { seed: 1, outcome: { kind: 'failed', failure }, lacks };
  const dependent = await dependentTests(new Map([['TestQuery', first]]), {
    passesAlone: (_test, seed) => Promise.resolve(passes(true, seed)),
    passingTogether: (tests, seed) => Promise.resolve(passes(false, seed) ? tests : []),
  });
  return dependent.length === 1;
}

it.each<[string, (isAlone: boolean, seed: number) => boolean]>([
  ['always fails', () => false],
  ['passes alone with another seed', (isAlone, seed) => !isAlone || seed === 10],
  ['passes among the others only by chance', (isAlone, seed) => !isAlone && seed % 2 === 1],
])('does not excuse a test that %s', async (_, passes) => {
  expect(await isDependent(passes)).toBe(false);
});

it('does not let other tests hide a leak', async () => {
  expect(await isDependent((isAlone) => !isAlone, 'leak')).toBe(false);
});

/** A test that fails alone, and among the others with these seeds. */
async function dependentTest(...failedSeeds: readonly number[]) {
  return (await isDependent((isAlone, seed) => !isAlone && !failedSeeds.includes(seed)))
    ? { causes: [NEEDS_PREDECESSORS.cause], violation: null }
    : { causes: [], violation: 'it fails alone' };
}

testExcuse(NEEDS_PREDECESSORS, { alone: () => dependentTest(), withBug: () => dependentTest(3, 5, 7) });
