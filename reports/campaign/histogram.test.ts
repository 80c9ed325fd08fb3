import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { histogramOf } from './histogram.ts';

it('counts each value in its bin, in a bounded number of bins that include the limit', async () => {
  const number = fc.integer({ min: -1e9, max: 1e9 });
  await fc.assert(
    fc.property(number, fc.integer({ min: 1, max: 99 }), number, (value, times, limit) => {
      const { from, binWidth, counts } = histogramOf([[value, times]], limit);
      const bin = counts.indexOf(times);
      expect(counts.filter((count) => count > 0)).toEqual([times]);
      expect(Math.abs((value - from) / binWidth - bin - 0.5)).toBeLessThan(0.5001);
      expect(counts.length).toBeLessThanOrEqual(42);
      expect(from).toBeLessThanOrEqual(limit);
      expect(from + counts.length * binWidth).toBeGreaterThanOrEqual(limit);
    }),
    { seed: 1 },
  );
});

it('has one bin if the limit and all values are 0', () => {
  expect(histogramOf([[0, 7]], 0)).toEqual({ from: 0, binWidth: 1, counts: [7] });
});
