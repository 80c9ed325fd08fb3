import { expect, it } from 'vitest';
import { readWith } from '../testing/read-with.ts';
import { listOf } from './list-schema.ts';
import { count } from './scalars.ts';

const digit = count(0, 9);
const [free, limited] = [
  listOf(digit, 'digits'),
  listOf(digit, 'digits', { min: 1, max: 2, distinct: true }),
];

it.each([
  ['[1]', [1]],
  ['[1, 2]', [1, 2]],
  ['1', [{ found: '1' }]],
  ['[]', [{ expected: 'a list of at least 1 digits' }]],
  ['[1, 2, 3]', [{ expected: 'at most 2 digits' }]],
  ['[1, 1]', [{ path: '[1]', found: '1 a second time' }]],
  ['[x, y]', [{ path: '[0]' }, { path: '[1]' }]],
])('reads %s as %j', (text, result) => {
  expect(readWith(limited, text)).toMatchObject(result);
});

it('has only the limits that are given', () => {
  expect(readWith(free, '[1, 1]')).toEqual([1, 1]);
  expect(free.expected).toBe('a list of digits');
  expect(free.jsonSchema()).toEqual({ type: 'array', items: digit.jsonSchema() });
  expect(limited.jsonSchema()).toMatchObject({ minItems: 1, uniqueItems: true });
});
