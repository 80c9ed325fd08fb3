import { expect, it } from 'vitest';
import { findNonJson } from './plain-json.ts';

it.each([
  [NaN, 'NaN'],
  [undefined, 'undefined'],
  [1n, 'a bigint'],
  [new Map(), 'a Map'],
])('finds %s after valid values', (value, found) => {
  expect(findNonJson({ a: [null, '', true, 1, {}], b: [0, { value }] })).toEqual({
    path: '.b[1].value',
    found,
  });
});
