import { missing } from '../../../primitives/values/missing.ts';
import type { Sliced } from '../../../primitives/values/sliced.ts';
import { hasExactWildcard } from '../models/exact-wildcard.ts';
import { withInitialState } from '../spec/sequential-model.ts';
import type { SequentialModel } from '../spec/sequential-model.ts';
import { LinearizationSearch } from './linearization-search.ts';
import { excerptOf, resultPositionsOf, timelineOf } from './object-history.ts';
import type { ObjectHistory } from './object-history.ts';
import { searchInSlices } from './search-in-slices.ts';
import type { StepBudget } from './step-budget.ts';

/** The steps of the first round, in all and for each operation. Most searches need fewer. */
const FIRST_ROUND = { steps: 10_000, stepsPerOperation: 20 };

/** The part of a round's steps that the excerpts get in addition. */
const EXCERPT_SHARE = 0.25;

/**
 * Decides whether the history of one object is linearizable.
 *
 * A search that meets a wrong result must try every order of all earlier operations, although the last few usually
 * prove it wrong. So it runs in rounds of doubling length. After each, short excerpts that end at the result which it
 * has not passed are checked from the state {@link SequentialModel.anything}.
 */
export class ObjectSearch<State, Input, Output> {
  private readonly model: SequentialModel<State, Input, Output>;
  private readonly history: ObjectHistory<Input, Output>;
  private search: LinearizationSearch<State, Input, Output> | undefined;
  private roundSteps: number;

  constructor(model: SequentialModel<State, Input, Output>, history: ObjectHistory<Input, Output>) {
    this.model = model;
    this.history = history;
    this.roundSteps = FIRST_ROUND.steps + FIRST_ROUND.stepsPerOperation * history.operations.length;
  }

  /** The index of the result that the search has not got past. */
  get obstacle(): number {
    return this.search?.obstacle ?? 0;
  }

  /** Returns whether the history is linearizable, or null if the budget runs out. A further call continues. */
  *run(budget: StepBudget): Sliced<boolean | null> {
    this.search ??= new LinearizationSearch(this.model, yield* timelineOf(this.model, this.history));
    const { search } = this;
    for (; ; this.roundSteps *= 2) {
      const verdict = yield* withShare(budget, this.roundSteps, (share) => searchInSlices(search, share));
      if (verdict !== null || budget.left <= 0) return verdict;
      const steps = EXCERPT_SHARE * this.roundSteps;
      if (yield* withShare(budget, steps, (share) => this.hasBadExcerpt(share))) return false;
    }
  }

  private *hasBadExcerpt(budget: StepBudget): Sliced<boolean> {
    const { history, obstacle } = this;
    if (!hasExactWildcard(this.model)) return false;
    const model = withInitialState(this.model, this.model.anything);
    const results = resultPositionsOf(history);
    const end = results[obstacle] ?? missing('result');
    for (let length = 2; length <= obstacle && budget.left > 0; length *= 2) {
      const excerpt = excerptOf(history, results[obstacle - length] ?? missing('result'), end);
      const search = new LinearizationSearch(model, yield* timelineOf(model, excerpt));
      if ((yield* searchInSlices(search, budget)) === false) return true;
    }
    return false;
  }
}

/** Runs a search with at most `steps` of a budget, and charges what it has used. */
export function* withShare<Result>(
  budget: StepBudget,
  steps: number,
  search: (share: StepBudget) => Sliced<Result>,
): Sliced<Result> {
  const given = Math.min(budget.left, Math.ceil(steps));
  const share = { left: given };
  const result = yield* search(share);
  budget.left -= given - share.left;
  return result;
}
