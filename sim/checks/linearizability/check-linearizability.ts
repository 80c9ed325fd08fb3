import type { Sliced } from '../../primitives/values/sliced.ts';
import { atOnce } from '../../primitives/values/sliced.ts';
import type { History } from './spec/history.ts';
import { findOtherInitial } from './initial-state.ts';
import { operationsOf } from './operations-of.ts';
import type { ObjectHistory } from './search/object-history.ts';
import { sliceHistory } from './search/object-history.ts';
import type { StepBudget } from './search/step-budget.ts';
import { ObjectSearch, withShare } from './search/object-search.ts';
import { withInitialState } from './spec/sequential-model.ts';
import type { SequentialModel } from './spec/sequential-model.ts';
import type { BadWindow } from './window.ts';
import { findBadWindow, findFirstViolatingResult } from './window.ts';

/** Options of {@link checkLinearizability}. */
export interface LinearizabilityOptions<State = never> {
  /** The maximum number of model steps. It acts as a time limit that is the same on every machine. */
  readonly steps?: number;
  /** Initial state of each object. Default: {@link SequentialModel.initial}. */
  readonly initial?: State;
}

/** The verdict of a linearizability check. `unknown`: the step limit was reached. */
export type LinearizabilityVerdict = 'linearizable' | 'not-linearizable' | 'unknown';

/** The result of {@link checkLinearizability}. */
export interface LinearizabilityResult<Input, Output, State = unknown> {
  readonly verdict: LinearizabilityVerdict;
  /** Number of invocations. */
  readonly operations: number;
  /** If not linearizable: the earliest-ending window of operations that cannot be linearized. */
  readonly window?: BadWindow<Input, Output>;
  /** If the history is not linearizable: an initial state with which it would be, if one is known. */
  readonly otherInitial?: State;
  /**
   * If no initial state makes the whole history linearizable: one that explains `window`, if known. A later result then
   * fails instead.
   */
  readonly windowInitial?: State;
}

/** The default step limit, which takes about ten seconds and at most a few hundred megabytes. */
export const DEFAULT_STEPS = 50_000_000;

/**
 * Checks whether a history is linearizable: whether each operation can take effect atomically between its invocation
 * and its result, in an order that the model accepts (Herlihy and Wing, 1990). An operation with an unknown outcome can
 * take effect at any later time, or never.
 *
 * Each object is checked separately; see {@link SequentialModel.partition}. The problem is NP-complete, so the verdict
 * can be `unknown`.
 *
 * ```ts
 * const { verdict, window } = checkLinearizability(register, [
 *   { kind: 'invoke', process: 0, input: { kind: 'write', value: 1 } },
 *   { kind: 'ok', process: 0, output: null },
 *   { kind: 'invoke', process: 1, input: { kind: 'read' } },
 *   { kind: 'ok', process: 1, output: null }, // has not seen the write: not linearizable
 * ]);
 * ```
 *
 * @throws {HistoryError} if the history is malformed
 */
export function checkLinearizability<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  history: History<Input, Output>,
  options: LinearizabilityOptions<NoInfer<State>> = {},
): LinearizabilityResult<Input, Output, State> {
  return atOnce(checkInSlices(model, history, options));
}

/**
 * Runs {@link checkLinearizability} in slices of a few tens of milliseconds, so that the caller can do other
 * work in between. It yields `not-linearizable` as soon as that is known, and then continues to search for
 * the window.
 *
 * @throws {HistoryError} from the generator if the history is malformed
 */
export function* checkInSlices<State, Input, Output>(
  of: SequentialModel<State, Input, Output>,
  history: History<Input, Output>,
  { initial, steps = DEFAULT_STEPS }: LinearizabilityOptions<NoInfer<State>> = {},
): Sliced<LinearizabilityResult<Input, Output, State>, LinearizabilityVerdict> {
  const model = withInitialState(of, initial);
  const { objects, operations } = yield* operationsOf(model, history);
  const { bad, undecided } = yield* checkObjects(model, objects, steps);
  const [one] = bad;
  if (one === undefined) return { verdict: undecided ? 'unknown' : 'linearizable', operations };
  yield 'not-linearizable';
  const total: StepBudget = { left: steps };
  let first = { object: one.object, end: { position: Infinity, isFirst: false } };
  for (const [at, { object, resultCount }] of bad.entries()) {
    const end = yield* withShare(total, total.left / (bad.length - at + 1), (share) =>
      findFirstViolatingResult(model, object, resultCount, share),
    );
    if (end.position < first.end.position) first = { object, end };
  }
  const window = yield* findBadWindow(model, first.object, first.end, total);
  const other = yield* findOtherInitial(model, first.object, objects, { left: steps });
  if (other !== undefined) return { verdict: 'not-linearizable', operations, window, otherInitial: other };
  const until = sliceHistory(first.object, 0, first.end.position);
  const earlier = window.fromStart ? yield* findOtherInitial(model, until, [], { left: steps }) : undefined;
  const begun = earlier === undefined ? {} : { windowInitial: earlier };
  return { verdict: 'not-linearizable', operations, window, ...begun };
}

interface ViolatingObject<Input, Output> {
  readonly object: ObjectHistory<Input, Output>;
  /**
   * The number of operation results in the shortest prefix of this object's history that the search could not
   * linearize.
   */
  readonly resultCount: number;
}

/**
 * Searches for a linearization of each object. Each first gets an equal share of the steps, and the undecided
 * ones then get the steps that the others left.
 */
function* checkObjects<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  objects: readonly ObjectHistory<Input, Output>[],
  steps: number,
): Sliced<{ bad: ViolatingObject<Input, Output>[]; undecided: boolean }> {
  const bad: ViolatingObject<Input, Output>[] = [];
  const hard: {
    readonly object: ObjectHistory<Input, Output>;
    readonly search: ObjectSearch<State, Input, Output>;
  }[] = [];
  const total: StepBudget = { left: steps };
  const share = Math.ceil(steps / objects.length);
  for (const object of objects) {
    const search = new ObjectSearch(model, object);
    const isLinearizable = yield* withShare(total, share, (budget) => search.run(budget));
    if (isLinearizable === false) bad.push({ object, resultCount: search.obstacle + 1 });
    if (isLinearizable === null) hard.push({ object, search });
  }
  let undecided = false;
  for (const { object, search } of hard) {
    const isLinearizable = yield* search.run(total);
    if (isLinearizable === false) bad.push({ object, resultCount: search.obstacle + 1 });
    if (isLinearizable === null) undecided = true;
  }
  return { bad, undecided };
}
