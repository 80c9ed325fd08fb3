import type { Sliced } from '../../primitives/values/sliced.ts';
import type { ObjectHistory } from './search/object-history.ts';
import { ObjectSearch } from './search/object-search.ts';
import type { StepBudget } from './search/step-budget.ts';
import { withInitialState } from './spec/sequential-model.ts';
import type { SequentialModel } from './spec/sequential-model.ts';

/**
 * Searches for another initial state with which all objects are linearizable. Returns undefined if there is
 * none. The candidates are the states that operations of the violating object observed before anything could
 * have changed it.
 */
export function* findOtherInitial<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  bad: ObjectHistory<Input, Output>,
  objects: readonly ObjectHistory<Input, Output>[],
  budget: StepBudget,
): Sliced<State | undefined> {
  for (const state of initialStateCandidates(model, bad)) {
    const candidateModel = withInitialState(model, state);
    let fits = true;
    for (const object of new Set([bad, ...objects]))
      fits &&= (yield* new ObjectSearch(candidateModel, object).run(budget)) === true;
    if (fits) return state;
  }
  return undefined;
}

/**
 * Returns the states observed by the operations that were invoked before the first modifying operation
 * returned.
 */
function initialStateCandidates<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  { operations, order }: ObjectHistory<Input, Output>,
): ReadonlySet<State> {
  const found = new Set<State>();
  for (const event of order) {
    const operation = operations[event >>> 1];
    if (operation?.output === undefined) continue;
    const { input, output } = operation;
    const state = (event & 1) === 0 ? model.finds?.(input, output) : undefined;
    if (state !== undefined && state !== model.initial) found.add(state);
    if ((event & 1) === 1 && model.observes?.(input, output) !== true) break;
  }
  return found;
}
