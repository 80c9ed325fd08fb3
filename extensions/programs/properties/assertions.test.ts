import { expect, it } from 'vitest';
import { UNEVALUATED, assertionsHold, sometimes } from './assertions.ts';
import { ANN } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';

it.each([
  [{}, '', ''],
  [{ place: 'a.go:1', details: [1] }, ' (a.go:1)', ' [1]'],
])('reports a false assertion with %j', (fields, place, details) => {
  const world = new MockWorld(assertionsHold).note(
    ANN,
    { kind: 'sometimes', holds: false },
    { kind: 'always', sentence: 'it', holds: false, ...fields },
  );
  expect(world.violation).toMatchObject({
    message: `Assertion failed: it${place}`,
    seen: `the assertion is false${details}`,
  });
});

it('counts only the true occurrences of its own sentence', () => {
  const notes = [{}, { kind: 'always' }, { holds: false }, { sentence: 'other' }].map((change) => ({
    kind: 'sometimes',
    sentence: 'it',
    holds: true,
    ...change,
  }));
  expect(new MockWorld(sometimes('it')).note(ANN, ...notes).exercised).toBe(1);
});

const OF_FUNCTION = { kind: 'always', sentence: 'it', holds: true, unevaluated: 'function' };

testExcuse(UNEVALUATED, {
  alone: () => new MockWorld(assertionsHold).note(ANN, OF_FUNCTION),
  withBug: () => new MockWorld(assertionsHold).note(ANN, OF_FUNCTION, { kind: 'always', holds: false }),
});

it('does not count a function as an occurrence', () => {
  const world = new MockWorld(sometimes('it')).note(ANN, { ...OF_FUNCTION, kind: 'sometimes' });
  expect(world).toMatchObject({ exercised: 0, undecided: ['it'] });
});
