import { expect, it } from 'vitest';
import { assertionsHold, sometimes } from './assertions.ts';
import { ANN } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';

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

it.each([
  ['always', assertionsHold, 'assertions-hold'],
  ['sometimes', sometimes('safe'), 'safe'],
])('leaves %s undecided if its condition was not evaluated', (kind, family, id) => {
  const undecided: string[][] = [];
  const report = { exercise() {}, undecided: (...reason: string[]) => undecided.push(reason) };
  family.monitor({}, report).onNote?.(0, { kind, sentence: 'safe', holds: true, unevaluated: 'function' });
  expect(undecided).toEqual([[id, expect.stringContaining("'safe' is a function")]]);
});
