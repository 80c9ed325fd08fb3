import type { HistoryEvent, Scalar } from '../../../sim/index.ts';
import { DEFAULT_STEPS } from '../../../sim/checks/linearizability/check-linearizability.ts';
import { findOtherInitial } from '../../../sim/checks/linearizability/initial-state.ts';
import { operationsOf } from '../../../sim/checks/linearizability/operations-of.ts';
import { ObjectSearch } from '../../../sim/checks/linearizability/search/object-search.ts';
import type { Sliced } from '../../../sim/primitives/values/sliced.ts';
import type { HistoryInput, HistoryRules } from './history-models.ts';

/**
 * Returns whether a history that passes from a model's wildcard state also passes from some real value of each key. The
 * wildcard forgets what an append or a failed comparison says about the value, so those keys need a search for one.
 */
export function* hasInitialValues(
  { model }: HistoryRules,
  history: readonly HistoryEvent<HistoryInput, Scalar>[],
  steps = DEFAULT_STEPS,
): Sliced<boolean> {
  const budget = { left: steps };
  for (const object of (yield* operationsOf(model, history)).objects) {
    const isExact = !object.operations.some(
      ({ input: { kind }, output }) => kind === 'append' || (kind === 'compare-and-set' && output === false),
    );
    if (isExact || (yield* new ObjectSearch(model, object).run(budget)) === true) continue;
    if ((yield* findOtherInitial(model, object, [], budget)) === undefined) return false;
  }
  return true;
}
