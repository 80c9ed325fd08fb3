import { expect, it } from 'vitest';
import { IndexWindow } from './index-window.ts';

it.each([
  [300, 255, 0],
  [512, 256, 256],
  [513, 256, 0],
  [300, 400, 300],
])('of %d values with %d outdated, drops %d', (length, outdated, dropped) => {
  const values = new IndexWindow<number>(10);
  for (let at = 0; at < length; at += 1) values.push(at);
  values.forgetBelow(10 + outdated);
  values.push(length);
  expect(values.first).toBe(10 + dropped);
  expect(values.last).toBe(10 + length);
  expect(values.at(9 + dropped)).toBeUndefined();
  expect(values.at(10 + dropped)).toEqual(dropped);
});
