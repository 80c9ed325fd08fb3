import { expect, it } from 'vitest';
import { OUT_OF_MEMORY } from '../../sim/index.ts';
import type { RunResult } from '../../sim/index.ts';
import { differenceOf, isSameRun } from './nondeterminism.ts';

const result = (fields: object = {}) =>
  ({ hash: 'a', events: 1, verdict: 'passed', violation: null, ...fields }) as RunResult;

it('compares the hash, the events and the verdict, unless both runs were out of memory', () => {
  const violation = { cause: OUT_OF_MEMORY };
  expect(isSameRun(result(), result())).toBe(true);
  for (const change of [{ hash: 'b' }, { events: 2 }, { verdict: 'violated' }]) {
    const other = result({ ...change, violation });
    expect(isSameRun(result(), other)).toBe(false);
    expect(isSameRun(result({ violation }), other)).toBe(true);
  }
});

it('describes both results, with the first line of a violation', () => {
  const violated = result({
    verdict: 'violated',
    violation: { property: 'safe', message: 'Broken.\nMore.' },
  });
  expect(differenceOf('seed 4', result(), violated)).toMatch(
    /^seed 4 .*first passed after .*; then violated \(safe: Broken\.\) after/,
  );
});
