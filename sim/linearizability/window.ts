import type { Sliced } from '../slices/sliced.ts';
import type { Operation } from './spec/history.ts';
import { withInitialState } from './initial-state.ts';
import type { ObjectHistory } from './search/object-history.ts';
import { sliceHistory, timelineOf } from './search/object-history.ts';
import type { StepBudget } from './search/step-budget.ts';
import { LinearizationSearch } from './search/order-search.ts';
import { searchInSlices } from './search/searched.ts';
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
   * Whether the window starts with the history, and depends on the initial state. Otherwise it is bad after any state.
   */
  readonly fromStart: boolean;
  /** Set if the step limit ended the search for a smaller or earlier window. This one is still proven bad. */
  readonly mayBeSmaller?: true;
}

/** An answer after which no order is left. */
interface BadAnswer {
  /** In the history. */
  readonly position: number;
  /** Whether it is known that there is an order without it. */
  readonly isFirst: boolean;
}

/**
 * The first answer that no order of what had happened by then explains, in a history that is known not to be linearizable;
 * or a later one, if the budget ends before that is known. It is looked for by halving, from the place where the search of
 * the whole came to an end: that is near it nearly always.
 *
 * @param near number of answers, of which the last is tried first
 */
export function* firstBadAnswer<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  history: ObjectHistory<Input, Output>,
  near: number,
  budget: StepBudget,
): Sliced<BadAnswer> {
  const { operations, order } = history;
  const answers = order.flatMap((moment) =>
    (moment & 1) === 0 ? [] : (operations[moment >>> 1]?.answeredAt ?? []),
  );
  // Numbers of answers: with the first there is an order; with the second there may be one; with the third there is
  // none.
  let good = 0;
  let low = 0;
  let bad = answers.length;
  let stride = 1;
  let at = near;
  while (bad - low > 1) {
    at = Math.min(Math.max(at, low + 1), bad - 1);
    const part = sliceHistory(history, 0, answers[at - 1] ?? 0);
    // An object that reaches the search limit must not take the steps of the others.
    const share = { left: Math.ceil(budget.left / 4) };
    const before = share.left;
    const covered = yield* searchInSlices(
      new LinearizationSearch(model, yield* timelineOf(model, part)),
      share,
    );
    budget.left -= before - share.left;
    if (covered === false) bad = at;
    else low = at;
    if (covered === true) good = at;
    stride *= 2;
    const next = covered === false ? at - stride + 1 : at + stride - 1;
    at = next > low && next < bad ? next : (low + bad) >>> 1;
  }
  return { position: answers[bad - 1] ?? 0, isFirst: good === bad - 1 };
}

/** The smallest window that ends with a bad answer, as far as the budget allows. */
export function* badWindow<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  history: ObjectHistory<Input, Output>,
  { position: end, isFirst }: BadAnswer,
  budget: StepBudget,
): Sliced<BadWindow<Input, Output>> {
  const whole = sliceHistory(history, 0, end);
  const culprit = whole.operations.find(({ answeredAt }) => answeredAt === end);
  if (culprit === undefined) throw new Error(`bad window: no operation completed at ${end}`);
  const isBadFrom = (initial: State): IsBad<Input, Output> => {
    const begun = withInitialState(model, initial);
    return function* (part) {
      return (
        (yield* searchInSlices(new LinearizationSearch(begun, yield* timelineOf(begun, part)), budget)) ===
        false
      );
    };
  };
  const isBadAfterAny = model.anything === undefined ? null : isBadFrom(model.anything);
  const start = isBadAfterAny === null ? null : yield* latestStart(whole, end, isBadAfterAny);
  const isBad = start === null || isBadAfterAny === null ? isBadFrom(model.initial) : isBadAfterAny;
  const looks = (operation: Operation<Input, Output>): boolean =>
    operation !== culprit && model.observes?.(operation.input, operation.output) === true;
  const { operations } = yield* withoutIdle(start ?? whole, looks, isBad);
  return {
    key: history.key,
    operations,
    culprit,
    fromStart: start === null,
    ...(isFirst && budget.left > 0 ? {} : { mayBeSmaller: true }),
  };
}

/** Whether a part is known to be bad; false, too, if the budget ends before that is known. */
type IsBad<Input, Output> = (part: ObjectHistory<Input, Output>) => Sliced<boolean>;

/** Leaves out as much from the beginning as can be; null if the whole is bad only because of how it began. */
function* latestStart<Input, Output>(
  whole: ObjectHistory<Input, Output>,
  end: number,
  isBad: IsBad<Input, Output>,
): Sliced<ObjectHistory<Input, Output> | null> {
  const answers = whole.operations
    .map(({ answeredAt }) => answeredAt ?? end)
    .filter((position) => position < end)
    .sort((a, b) => a - b);
  let best: ObjectHistory<Input, Output> | null = null;
  // How many answers are left out; with -1 the whole counts with its beginning.
  let low = -1;
  let high = answers.length;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    const part = sliceHistory(whole, (answers[middle - 1] ?? -1) + 1, end);
    if (yield* isBad(part)) {
      best = part;
      low = middle;
    } else high = middle - 1;
  }
  return best;
}

/**
 * Leaves out what only looks, where the window is bad without it: all at once if that will do, otherwise each half by
 * itself. What is left is the same as if each were tried alone.
 */
function* withoutIdle<Input, Output>(
  window: ObjectHistory<Input, Output>,
  looks: (operation: Operation<Input, Output>) => boolean,
  isBad: IsBad<Input, Output>,
): Sliced<ObjectHistory<Input, Output>> {
  const idle = window.operations.filter(looks);
  // Of those whose answer is unknown nothing follows.
  let best = without(window, new Set(idle.filter(({ output }) => output === undefined)));
  const left = [idle.filter(({ output }) => output !== undefined)];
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
  const moments = order.flatMap((moment) => {
    const number = numbers[moment >>> 1] ?? -1;
    return number < 0 ? [] : [2 * number + (moment & 1)];
  });
  return { key, operations: kept, order: moments };
}
