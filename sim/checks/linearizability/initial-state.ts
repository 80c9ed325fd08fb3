import type { Sliced } from '../../primitives/values/sliced.ts';
import type { ObjectHistory } from './search/object-history.ts';
import { timelineOf } from './search/object-history.ts';
import { LinearizationSearch } from './search/linearization-search.ts';
import { searchInSlices } from './search/search-in-slices.ts';
import type { StepBudget } from './search/step-budget.ts';
import type { SequentialModel } from './spec/sequential-model.ts';

/** Returns the model with another initial state. */
export function withInitialState<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  initial: State | undefined,
): SequentialModel<State, Input, Output> {
  if (initial === undefined || initial === model.initial) return model;
  // A spread would lose the methods of a model that is a class instance.
  return Object.create(model, { initial: { value: initial, enumerable: true } }) as typeof model;
}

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
  const timeline = yield* timelineOf(model, bad);
  for (const state of initialStateCandidates(model, bad)) {
    const candidateModel = withInitialState(model, state);
    let fits = (yield* searchInSlices(new LinearizationSearch(candidateModel, timeline), budget)) === true;
    for (const object of objects) {
      if (!fits) break;
      if (object !== bad)
        fits =
          (yield* searchInSlices(
            new LinearizationSearch(candidateModel, yield* timelineOf(candidateModel, object)),
            budget,
          )) === true;
    }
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
