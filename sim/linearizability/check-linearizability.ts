import type { Sliced } from '../slices/sliced.ts';
import { atOnce } from '../slices/sliced.ts';
import type { History } from './spec/history.ts';
import { beginningWith, otherInitial } from './initial-state.ts';
import { operationsOf } from './operations-of.ts';
import type { ObjectHistory } from './search/object-history.ts';
import { between, timelineOf } from './search/object-history.ts';
import type { Budget } from './search/step-budget.ts';
import { Search } from './search/order-search.ts';
import { searched } from './search/searched.ts';
import type { SequentialModel } from './spec/sequential-model.ts';
import type { BadWindow } from './window.ts';
import { badWindow, firstBadAnswer } from './window.ts';

/** Options of {@link checkLinearizability}. */
export interface LinearizabilityOptions<State = never> {
  /** Max model steps: a time limit that is the same on every machine. */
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
  /** If not linearizable: an initial state with which it would be, if one is known. */
  readonly otherInitial?: State;
  /**
   * If no initial state makes the whole history linearizable: one that explains `window`, if known. A later result then
   * fails instead.
   */
  readonly windowInitial?: State;
}

/** Some ten seconds, and a few hundred megabytes at most. */
const DEFAULT_STEPS = 50_000_000;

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
 * {@link checkLinearizability} in pieces of some hundredths of a second, for a caller who has other things to do meanwhile.
 * It yields the verdict as soon as that is bad, and goes on looking for the window.
 *
 * @throws {HistoryError} as that does, when the first piece is asked for
 */
export function* checkInSlices<State, Input, Output>(
  of: SequentialModel<State, Input, Output>,
  history: History<Input, Output>,
  { initial, steps = DEFAULT_STEPS }: LinearizabilityOptions<NoInfer<State>> = {},
): Sliced<LinearizabilityResult<Input, Output, State>, LinearizabilityVerdict> {
  const model = beginningWith(of, initial);
  const { objects, operations } = yield* operationsOf(model, history);
  const { bad, undecided } = yield* judge(model, objects, steps);
  const [one] = bad;
  if (one === undefined) return { verdict: undecided ? 'unknown' : 'linearizable', operations };
  yield 'not-linearizable';
  const total: Budget = { left: steps };
  let first = { object: one.object, end: { position: Infinity, isFirst: false } };
  for (const [at, { object, answers }] of bad.entries()) {
    const share = { left: Math.ceil(total.left / (bad.length - at + 1)) };
    const before = share.left;
    const end = yield* firstBadAnswer(model, object, answers, share);
    total.left -= before - share.left;
    if (end.position < first.end.position) first = { object, end };
  }
  const window = yield* badWindow(model, first.object, first.end, total);
  const other = yield* otherInitial(model, first.object, objects, { left: steps });
  if (other !== undefined) return { verdict: 'not-linearizable', operations, window, otherInitial: other };
  const until = between(first.object, 0, first.end.position);
  const earlier = window.fromStart ? yield* otherInitial(model, until, [], { left: steps }) : undefined;
  const begun = earlier === undefined ? {} : { windowInitial: earlier };
  return { verdict: 'not-linearizable', operations, window, ...begun };
}

interface BadObject<Input, Output> {
  readonly object: ObjectHistory<Input, Output>;
  /** The number of answers that no way of the search got beyond, and one more. */
  readonly answers: number;
}

/** Each object gets its share of the steps first; what the easy ones have left goes to the others. */
function* judge<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  objects: readonly ObjectHistory<Input, Output>[],
  steps: number,
): Sliced<{ bad: BadObject<Input, Output>[]; undecided: boolean }> {
  const bad: BadObject<Input, Output>[] = [];
  const hard: {
    readonly object: ObjectHistory<Input, Output>;
    readonly search: Search<State, Input, Output>;
  }[] = [];
  const total: Budget = { left: steps };
  const share = Math.ceil(steps / objects.length);
  for (const object of objects) {
    const search = new Search(model, yield* timelineOf(model, object));
    const budget = { left: share };
    const covered = yield* searched(search, budget);
    total.left -= share - budget.left;
    if (covered === false) bad.push({ object, answers: search.furthest + 1 });
    if (covered === null) hard.push({ object, search });
  }
  let undecided = false;
  for (const { object, search } of hard) {
    const covered = yield* searched(search, total);
    if (covered === false) bad.push({ object, answers: search.furthest + 1 });
    if (covered === null) undecided = true;
  }
  return { bad, undecided };
}
