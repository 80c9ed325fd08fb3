import { expect, it } from 'vitest';
import { unsigned } from './byte-writer.ts';
import { withoutTime } from './time-codes.ts';

const codesOf = (...differences: number[]): number[] => differences.map((each) => 2 * unsigned(each));

it.each([
  ['a timestamp', [7, ...codesOf(2000, 1001)], [7, ...codesOf(0, 1)]],
  ['a value that only resembles one', codesOf(1600, 1600, 1600), null],
  ['a counter', codesOf(1, 1, 1), null],
  ['texts', [7, 9, 7], null],
])('subtracts the elapsed time only if that saves a fifth of the size: %s', (_, codes, expected) => {
  expect(withoutTime(codes, [1, 1, 1], [0, 1000, 2000, 3000])).toEqual(expected);
});
