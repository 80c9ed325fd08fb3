import { CALLBACK_CALL_OWNER } from '../../runtime/timer-queue.ts';
import { expectFunction } from '../internal/argument-errors.ts';
import { bindToContext } from '../timers/timers.ts';
import { callLater } from './system-call.ts';

/** The position of a Node function's callback, and when it is validated. */
export interface CallbackForm {
  /** Number of required arguments before the callback. */
  readonly after: number;
  /**
   * The maximum number of arguments before the callback, including optional ones. By default, the callback is
   * the last argument.
   */
  readonly maxArguments?: number;
  /** Whether Node validates the other arguments before the callback. */
  readonly isCheckedLast?: boolean;
  readonly name?: string;
}

/** Removes the callback, and all arguments after it, from `given`. */
function extractCallback(given: unknown[], { after, maxArguments }: CallbackForm): unknown {
  if (maxArguments === undefined) return given.length > after ? given.pop() : undefined;
  const early = given.findIndex(
    (value, at) => at >= after && at < maxArguments && typeof value === 'function',
  );
  const [done] = given.splice(early < 0 ? maxArguments : early);
  return done;
}

type Done = (...results: unknown[]) => void;

/** Extracts the callback and validates the arguments; both throw synchronously. */
function parseArguments<A extends unknown[], C>(
  given: unknown[],
  check: (...rest: A) => C,
  form: CallbackForm,
): { readonly done: Done; readonly rest: A; readonly action: C } {
  const { isCheckedLast = false, name = 'cb' } = form;
  const done = extractCallback(given, form);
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
export function toCallbackForm<A extends unknown[], R>(
  call: (...given: A) => () => R,
  form: CallbackForm,
  resultsOf: (result: R | undefined, given: A) => readonly unknown[] = (result) =>
    result === undefined ? [] : [result],
): (...given: unknown[]) => void {
  return (...given) => {
    const { done, rest, action } = parseArguments(given, call, form);
    const callback = bindToContext(done);
    callLater(action, CALLBACK_CALL_OWNER, (outcome) => {
      if ('result' in outcome) callback(null, ...resultsOf(outcome.result, rest));
      else callback(outcome.error, ...resultsOf(undefined, rest));
    });
  };
}

/** The callback form of a function that returns a promise. `check` throws synchronously for invalid arguments. */
export function asyncToCallbackForm<A extends unknown[], R>(
  work: (...given: A) => Promise<R>,
  check: (...given: A) => unknown,
  form: CallbackForm,
): (...given: unknown[]) => void {
  return (...given) => {
    const { done, rest } = parseArguments(given, check, form);
    const callback = bindToContext(done);
    // An exception in the callback must not become a rejection.
    void work(...rest).then(
      (result) => process.nextTick(callback, null, ...(result === undefined ? [] : [result])),
      (error: unknown) => process.nextTick(callback, error),
    );
  };
}
