import { CALL } from '../../runtime/timer-queue.ts';
import { expectFunction } from '../internal/argument-errors.ts';
import { inContext } from '../timers/timers.ts';
import { callLater } from './system-call.ts';

/** Where a function of Node looks for its callback, and when. */
export interface CallbackForm {
  /** So many arguments come before it. */
  readonly after: number;
  /** With optional ones, so many. If nothing is said, it is the last of all that are given. */
  readonly most?: number;
  /** Whether a wrong argument is what Node complains of first. */
  readonly isCheckedLast?: boolean;
  readonly name?: string;
}

/** Takes the callback from the arguments, with all that follows it. */
function callbackIn(given: unknown[], { after, most }: CallbackForm): unknown {
  if (most === undefined) return given.length > after ? given.pop() : undefined;
  const early = given.findIndex((value, at) => at >= after && at < most && typeof value === 'function');
  const [done] = given.splice(early < 0 ? most : early);
  return done;
}

type Done = (...results: unknown[]) => void;

/** Finds the callback, and has the arguments looked at: both throw at once. */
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

/** A function with a callback. `resultsOf`: what the callback is given, if not the result alone; undefined: there is none. */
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

/** The same, from a function that returns a promise. `check` throws at once for arguments that are invalid. */
export function calledAfter<A extends unknown[], R>(
  work: (...given: A) => Promise<R>,
  check: (...given: A) => unknown,
  form: CallbackForm,
): (...given: unknown[]) => void {
  return (...given) => {
    const { done, rest } = checked(given, check, form);
    const response = inContext(done);
    // What the callback throws is none of the promise.
    void work(...rest).then(
      (result) => process.nextTick(response, null, ...(result === undefined ? [] : [result])),
      (error: unknown) => process.nextTick(response, error),
    );
  };
}
