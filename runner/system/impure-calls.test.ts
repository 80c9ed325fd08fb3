import { expect, it } from 'vitest';
import { withImpureCalls } from './impure-calls.ts';

it('moves each clock at least an hour ahead, reports its calls, and restores it', () => {
  const descriptors = () => [Math, performance].map((owner) => Object.getOwnPropertyDescriptors(owner));
  const hours = () =>
    [Date.now(), new Date().getTime(), Date.parse(Date()), performance.now(), new Date(5).getTime()].map(
      (ms) => ms / 3.6e6,
    );
  const [original, before] = [descriptors(), hours()];
  const calls: string[] = [];
  const shifted = withImpureCalls(hours, ({ name }) => void calls.push(name));
  expect(shifted.map((hour, index) => hour - (before[index] ?? 0) >= 1)).toEqual([
    true,
    true,
    true,
    true,
    false,
  ]);
  hours();
  expect(calls).toEqual(['Date.now', 'new Date', 'Date', 'performance.now']);
  expect(descriptors()).toEqual(original);
});
