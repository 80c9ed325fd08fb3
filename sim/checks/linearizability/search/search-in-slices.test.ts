import { expect, it } from 'vitest';
import type { LinearizationSearch } from './linearization-search.ts';
import { searchInSlices } from './search-in-slices.ts';
import type { StepBudget } from './step-budget.ts';

it.each([
  [110_000, null, 0],
  [150_000, true, 30_000],
])('spends a budget of %i steps in slices of 50,000', (left, verdict, rest) => {
  let needed = 120_000;
  const search = {
    run(slice: StepBudget) {
      const steps = Math.min(needed, slice.left);
      slice.left -= steps;
      needed -= steps;
      return needed === 0 || null;
    },
  } as LinearizationSearch<0, 0, 0>;
  const budget = { left };
  const slices = searchInSlices(search, budget);
  expect({ firstIsDone: slices.next().done, secondIsDone: slices.next().done, third: slices.next() }).toEqual(
    { firstIsDone: false, secondIsDone: false, third: { done: true, value: verdict } },
  );
  expect(budget.left).toEqual(rest);
});
