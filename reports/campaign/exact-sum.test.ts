import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ExactSum } from './pooled-measure.ts';

function sumOf(values: readonly number[]): number {
  const sum = new ExactSum();
  for (const value of values) sum.add(value);
  return sum.value();
}

it('computes the exact sum of floating-point numbers in any order', () => {
  expect(sumOf([0.1, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1])).toBe(1);
  expect(sumOf([1e16, 1, -1e16])).toBe(1);
  expect(sumOf([1, 2 ** -53, 2 ** -106])).toBe(1 + 2 ** -52);
  expect(sumOf([])).toBe(0);
});

it('agrees with integer arithmetic, and does not depend on the order of the terms', async () => {
  const value = fc.integer({ min: -(2 ** 52), max: 2 ** 52 });
  await fc.assert(
    fc.property(fc.array(value), fc.integer({ min: 1, max: 40 }), (values, power) => {
      const whole = values.reduce((sum, each) => sum + BigInt(each), 0n);
      const fractions = values.map((each) => each / 2 ** power);
      expect(sumOf(fractions) + 0).toBe(Number(whole) / 2 ** power + 0);
      expect(sumOf(fractions.toReversed())).toBe(sumOf(fractions));
    }),
    { seed: 1 },
  );
});
