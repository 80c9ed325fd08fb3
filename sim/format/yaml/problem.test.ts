import { expect, it } from 'vitest';
import { describeProblem } from './problem.ts';

it('mentions a path and a suggestion only if there is one', () => {
  const problem = { file: 'f', line: 1, column: 2, path: '', found: 'x', expected: 'y', nearest: null };
  expect([problem, { ...problem, path: 'a.b', nearest: 'z' }].map(describeProblem)).toEqual([
    'f:1:2: found x, expected y',
    'f:1:2: a.b: found x, expected y; did you mean z?',
  ]);
});
