import { missing } from '../../primitives/values/missing.ts';
import type { Sliced } from '../../primitives/values/sliced.ts';
import type { Operation } from './spec/history.ts';
import type { ObjectHistory } from './search/object-history.ts';
import { resultPositionsOf, sliceHistory } from './search/object-history.ts';
import type { StepBudget } from './search/step-budget.ts';
import { ObjectSearch, withShare } from './search/object-search.ts';
import { withInitialState } from './spec/sequential-model.ts';
import type { SequentialModel } from './spec/sequential-model.ts';

/** The part of a history that cannot be linearized. */
export interface BadWindow<Input, Output> {
  /** The object that these operations access, by the model's partition. */
  readonly key: string | number;
  /**
   * The operations in progress during the window, in order of invocation. Later results are omitted, and so are
   * irrelevant reads.
   */
  readonly operations: readonly Operation<Input, Output>[];
  /** The operation whose result makes the window non-linearizable. */
  readonly culprit: Operation<Input, Output>;
  /**
   * Whether the window starts at the beginning of the history, and depends on the initial state. Otherwise it
   * is non-linearizable from any state.
   */
  readonly fromStart: boolean;
  /**
   * Set if the step limit ended the search for a smaller or earlier window. This window is still proven to be
   * non-linearizable.
   */
  readonly mayBeSmaller?: true;
}

/** A result that makes a history non-linearizable. */
interface ViolatingResult {
  /** The result's position in the history. */
  readonly position: number;
  /** Whether the history before this result is known to be linearizable. */
  readonly isFirst: boolean;
}

/**
 * Finds the first result that makes a non-linearizable history so, or a later one if the budget runs out. It
 * uses an exponential and then a binary search, starting where the search of the whole history got stuck,
 * which is almost always close.
 *
 * @param near the length, in results, of the first prefix to try
 */
export function* findFirstViolatingResult<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  history: ObjectHistory<Input, Output>,
  near: number,
  budget: StepBudget,
): Sliced<ViolatingResult> {
  const resultPositions = resultPositionsOf(history);
  // Prefix lengths in results: `good` is linearizable, `low` is linearizable or undecided, and `bad` is not
  // linearizable.
  let good = 0;
  let low = 0;
  let bad = resultPositions.length;
  let stride = 1;
  let at = near;
  while (bad - low > 1) {
    at = Math.min(Math.max(at, low + 1), bad - 1);
    const part = sliceHistory(history, 0, resultPositions[at - 1] ?? missing('result'));
    // A prefix that reaches the search limit must leave steps for the others.
    const isLinearizable = yield* withShare(budget, budget.left / 4, (share) =>
      new ObjectSearch(model, part).run(share),
    );
    if (isLinearizable === false) bad = at;
    else low = at;
    if (isLinearizable === true) good = at;
    stride *= 2;
    const next = isLinearizable === false ? at - stride + 1 : at + stride - 1;
    at = next > low && next < bad ? next : (low + bad) >>> 1;
  }
  return { position: resultPositions[bad - 1] ?? missing('result'), isFirst: good === bad - 1 };
}

/** Finds the smallest non-linearizable window that ends with the given result, within the budget. */
export function* findBadWindow<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  history: ObjectHistory<Input, Output>,
  { position: end, isFirst }: ViolatingResult,
  budget: StepBudget,
): Sliced<BadWindow<Input, Output>> {
  const whole = sliceHistory(history, 0, end);
  const culprit = whole.operations.find(({ answeredAt }) => answeredAt === end);
  if (culprit === undefined) throw new Error(`bad window: no operation completed at ${end}`);
  const isBadFrom = (initial: State): IsBad<Input, Output> => {
    const begun = withInitialState(model, initial);
    return function* (part) {
      return (yield* new ObjectSearch(begun, part).run(budget)) === false;
    };
  };
  const isBadAfterAny = model.anything === undefined ? null : isBadFrom(model.anything);
  const start = isBadAfterAny === null ? null : yield* latestStart(whole, end, isBadAfterAny);
  const isBad = start === null || isBadAfterAny === null ? isBadFrom(model.initial) : isBadAfterAny;
  const isRemovableRead = (operation: Operation<Input, Output>): boolean =>
    operation !== culprit && model.observes?.(operation.input, operation.output) === true;
  const { operations } = yield* removeIrrelevantReads(start ?? whole, isRemovableRead, isBad);
  return {
    key: history.key,
    operations,
    culprit,
    fromStart: start === null,
    ...(isFirst && budget.left > 0 ? {} : { mayBeSmaller: true }),
  };
}

/**
 * Checks whether part of a history is proven non-linearizable. The result is false if the budget runs out
 * first.
 */
type IsBad<Input, Output> = (part: ObjectHistory<Input, Output>) => Sliced<boolean>;

/**
 * Drops as many operations as possible from the start of a non-linearizable part of a history, so that the
 * rest is still non-linearizable. Returns null if the violation depends on the initial state.
 */
function* latestStart<Input, Output>(
  whole: ObjectHistory<Input, Output>,
  end: number,
  isBad: IsBad<Input, Output>,
): Sliced<ObjectHistory<Input, Output> | null> {
  const resultPositions = whole.operations
    .map(({ answeredAt }) => answeredAt ?? end)
    .filter((position) => position < end)
    .sort((a, b) => a - b);
  let best: ObjectHistory<Input, Output> | null = null;
  // Binary search for the number of results to drop. -1 stands for the whole history with its initial state.
  let low = -1;
  let high = resultPositions.length;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    const part = sliceHistory(whole, (resultPositions[middle - 1] ?? -1) + 1, end);
    if (yield* isBad(part)) {
      best = part;
      low = middle;
    } else high = middle - 1;
  }
  return best;
}

/**
 * Removes the read-only operations that the violation does not need. It tries all at once, and otherwise each
 * half recursively, which gives the same result as trying them one by one.
 */
function* removeIrrelevantReads<Input, Output>(
  window: ObjectHistory<Input, Output>,
  isRemovableRead: (operation: Operation<Input, Output>) => boolean,
  isBad: IsBad<Input, Output>,
): Sliced<ObjectHistory<Input, Output>> {
  const reads = window.operations.filter(isRemovableRead);
  // A read with an unknown result constrains nothing.
  let best = without(window, new Set(reads.filter(({ output }) => output === undefined)));
  const left = [reads.filter(({ output }) => output !== undefined)];
  for (let group = left.pop(); group !== undefined; group = left.pop()) {
    if (group.length === 0) continue;
    const less = without(best, new Set(group));
    if (yield* isBad(less)) best = less;
    else if (group.length > 1) {
      const half = group.length >>> 1;
      left.push(group.slice(half), group.slice(0, half));
    }
  }
  return best;
}

function without<Input, Output>(
  { key, operations, order }: ObjectHistory<Input, Output>,
  gone: ReadonlySet<Operation<Input, Output>>,
): ObjectHistory<Input, Output> {
  const kept: Operation<Input, Output>[] = [];
  const numbers = operations.map((operation) => (gone.has(operation) ? -1 : kept.push(operation) - 1));
  const events = order.flatMap((event) => {
    const number = numbers[event >>> 1] ?? missing('operation');
    return number < 0 ? [] : [2 * number + (event & 1)];
  });
  return { key, operations: kept, order: events };
}
