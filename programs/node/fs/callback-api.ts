import { CALL } from '../../runtime/timer-queue.ts';
import { expectFunction } from '../internal/argument-errors.ts';
import { inContext } from '../timers/timers.ts';
import { callLater } from './system-call.ts';

/** The position of a Node function's callback, and when it is validated. */
export interface CallbackForm {
  /** Number of required arguments before the callback. */
  readonly after: number;
  /** Max arguments before it, including optional ones. If absent, the callback is the last argument. */
  readonly most?: number;
  /** Whether Node validates the other arguments before the callback. */
  readonly isCheckedLast?: boolean;
  readonly name?: string;
}

/** Removes the callback, and all arguments after it, from `given`. */
function callbackIn(given: unknown[], { after, most }: CallbackForm): unknown {
  if (most === undefined) return given.length > after ? given.pop() : undefined;
  const early = given.findIndex((value, at) => at >= after && at < most && typeof value === 'function');
  const [done] = given.splice(early < 0 ? most : early);
  return done;
}

type Done = (...results: unknown[]) => void;

/** Extracts the callback and validates the arguments; both throw synchronously. */
function checked<A extends unknown[], C>(
  given: unknown[],
  check: (...rest: A) => C,
  form: CallbackForm,
): { readonly done: Done; readonly rest: A; readonly action: C } {
  const { isCheckedLast = false, name = 'cb' } = form;
  const done = callbackIn(given, form);
  const rest = given as A;
  if (!isCheckedLast) expectFunction(name, done);
  const action = check(...rest);
  expectFunction(name, done);
  return { done, rest, action };
}

/**
 * The callback form of an `fs` function. `resultsOf` maps the result (undefined on error) to the callback's
 * arguments.
 */
export function called<A extends unknown[], R>(
  call: (...given: A) => () => R,
  form: CallbackForm,
  resultsOf: (result: R | undefined, given: A) => readonly unknown[] = (result) =>
    result === undefined ? [] : [result],
): (...given: unknown[]) => void {
  return (...given) => {
    const { done, rest, action } = checked(given, call, form);
    const response = inContext(done);
    callLater(action, CALL, (outcome) => {
      if ('result' in outcome) response(null, ...resultsOf(outcome.result, rest));
      else response(outcome.error, ...resultsOf(undefined, rest));
    });
  };
}

/** The callback form of a function that returns a promise. `check` throws synchronously for invalid arguments. */
export function calledAfter<A extends unknown[], R>(
  work: (...given: A) => Promise<R>,
  check: (...given: A) => unknown,
  form: CallbackForm,
): (...given: unknown[]) => void {
  return (...given) => {
    const { done, rest } = checked(given, check, form);
    const response = inContext(done);
    // An exception in the callback must not become a rejection.
    void work(...rest).then(
      (result) => process.nextTick(response, null, ...(result === undefined ? [] : [result])),
      (error: unknown) => process.nextTick(response, error),
    );
  };
}
