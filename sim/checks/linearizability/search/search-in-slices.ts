import type { Sliced } from '../../../primitives/values/sliced.ts';
import type { StepBudget } from './step-budget.ts';
import type { LinearizationSearch } from './linearization-search.ts';

/** The number of model steps in one slice, which takes a few tens of milliseconds. */
const SLICE_STEPS = 50_000;

/** Runs a search in slices: see {@link LinearizationSearch.run}. */
export function* searchInSlices<State, Input, Output>(
  search: LinearizationSearch<State, Input, Output>,
  budget: StepBudget,
): Sliced<boolean | null> {
  for (;;) {
    const steps = Math.min(budget.left, SLICE_STEPS);
    const slice = { left: steps };
    const isLinearizable = search.run(slice);
    budget.left -= steps - slice.left;
    if (isLinearizable !== null || budget.left <= 0) return isLinearizable;
    yield;
  }
}
