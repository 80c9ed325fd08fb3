import type { Sliced } from '../slices/sliced.ts';
import type { ObjectHistory } from './search/object-history.ts';
import { timelineOf } from './search/object-history.ts';
import { Search } from './search/order-search.ts';
import { searched } from './search/searched.ts';
import type { Budget } from './search/step-budget.ts';
import type { SequentialModel } from './spec/sequential-model.ts';

/** The same model, whose objects begin with another state. */
export function beginningWith<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  initial: State | undefined,
): SequentialModel<State, Input, Output> {
  if (initial === undefined || initial === model.initial) return model;
  // Not a spread: the model may be an instance of a class.
  return Object.create(model, { initial: { value: initial, enumerable: true } }) as typeof model;
}

/**
 * A state to begin with that the operations of a bad object tell of, and from which there is an order of all objects;
 * undefined if there is none. It is found by search: the candidates are what operations have found that nothing can have
 * changed the object before.
 */
export function* otherInitial<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  bad: ObjectHistory<Input, Output>,
  objects: readonly ObjectHistory<Input, Output>[],
  budget: Budget,
): Sliced<State | undefined> {
  const timeline = yield* timelineOf(model, bad);
  for (const state of statesFoundFirst(model, bad)) {
    const begun = beginningWith(model, state);
    let fits = (yield* searched(new Search(begun, timeline), budget)) === true;
    for (const object of objects) {
      if (!fits) break;
      if (object !== bad)
        fits = (yield* searched(new Search(begun, yield* timelineOf(begun, object)), budget)) === true;
    }
    if (fits) return state;
  }
  return undefined;
}

/** What operations have found that were invoked before anything that changes the object was answered. */
function statesFoundFirst<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  { operations, order }: ObjectHistory<Input, Output>,
): ReadonlySet<State> {
  const found = new Set<State>();
  for (const moment of order) {
    const operation = operations[moment >>> 1];
    if (operation?.output === undefined) continue;
    const { input, output } = operation;
    const state = (moment & 1) === 0 ? model.finds?.(input, output) : undefined;
    if (state !== undefined && state !== model.initial) found.add(state);
    if ((moment & 1) === 1 && model.observes?.(input, output) !== true) break;
  }
  return found;
}
