import { expect, it } from 'vitest';
import { rounderTimes, smallerNumbers } from './simpler-number.ts';

it.each([
  [0, []],
  [20e6, []],
  [600, []],
  [700, [1000]],
  [1234, [1000, 1200, 1300, 1230, 1240]],
])('rounds %i down, and up by at most half', (time, rounder) => {
  expect([...rounderTimes(time)]).toEqual(rounder);
});

it('halves the distance to a number', () => {
  expect([...smallerNumbers(10, 1)]).toEqual([1, 6, 8, 9]);
});
