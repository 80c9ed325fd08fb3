import type { ImpureCall } from '../../sim/index.ts';
import { withCleanup } from '../../platform/watchdog/stoppable.ts';

type Callable = (...values: unknown[]) => unknown;

/**
 * The time by which the real clock is shifted when a run is repeated to detect impure processes, in
 * milliseconds. It changes the hour, the minute, the second and the millisecond.
 */
const LATER = 3_661_001;

const later = (time: unknown, shift: number): unknown => Number(time) + shift;
const unchanged = (value: unknown): unknown => value;

const CLOCK_HINT = "Use the 'now' argument of start and step.";
const RANDOM_HINT = 'For a random time, set a timer with a range; for an id, use the incarnation.';
const TIMER_HINT = "Use a timer of the process: 'out.setTimer'.";

/**
 * The clocks, random sources and timers that a pure process must not call, each with its owner and a hint.
 * `Date` is handled separately.
 */
const SOURCES: readonly (readonly [
  name: string,
  owner: object,
  key: string,
  remedy: string,
  resultOf: (value: unknown, shift: number) => unknown,
])[] = [
  ['Math.random', Math, 'random', RANDOM_HINT, unchanged],
  ['performance.now', performance, 'now', CLOCK_HINT, later],
  ['crypto.randomUUID', crypto, 'randomUUID', RANDOM_HINT, unchanged],
  ['crypto.getRandomValues', crypto, 'getRandomValues', RANDOM_HINT, unchanged],
  ['setTimeout', globalThis, 'setTimeout', TIMER_HINT, unchanged],
  ['setInterval', globalThis, 'setInterval', TIMER_HINT, unchanged],
  ['setImmediate', globalThis, 'setImmediate', TIMER_HINT, unchanged],
];

/**
 * Calls a synchronous function with a shifted clock, and reports its calls of clocks and random numbers. Any
 * result that depends on them then differs from an earlier call, unless `shift` is 0.
 */
export function withImpureCalls<R>(action: () => R, onCall: (call: ImpureCall) => void, shift = LATER): R {
  const restore = [
    replaceProperty(globalThis, 'Date', dateLater(onCall, shift)),
    ...SOURCES.map(([name, owner, key, hint, resultOf]) => {
      const real = Reflect.get(owner, key) as Callable;
      const replacement = (...values: unknown[]): unknown => {
        onCall({ name, remedy: hint, at: errorOf(name, replacement) });
        return resultOf(Reflect.apply(real, owner, values), shift);
      };
      return replaceProperty(owner, key, replacement);
    }),
  ];
  return withCleanup(action, () => {
    for (const each of restore) each();
  });
}

function dateLater(onCall: (call: ImpureCall) => void, shift: number): DateConstructor {
  const real = Date;
  const report = (name: string, callee: Callable): number => {
    onCall({ name, remedy: CLOCK_HINT, at: errorOf(name, callee) });
    return real.now() + shift;
  };
  const now = (): number => report('Date.now', now);
  const apply = (): string => new real(report('Date', apply)).toString();
  const construct = (_target: unknown, values: unknown[], newTarget: Callable): Date => {
    const given = values.length > 0 ? values : [report('new Date', construct as Callable)];
    return Reflect.construct(real, given, newTarget) as Date;
  };
  const get = (_target: unknown, key: string | symbol): unknown =>
    key === 'now' ? now : (Reflect.get(real, key) as unknown);
  return new Proxy<DateConstructor>(real, { apply, construct, get });
}

/** An error with the stack of the function's caller. */
function errorOf(name: string, callee: Callable): Error {
  const error = new Error(name);
  Error.captureStackTrace(error, callee);
  return error;
}

/** Replaces a property of an object, and returns a function that restores it. */
function replaceProperty(owner: object, key: string, value: unknown): () => void {
  const own = Object.getOwnPropertyDescriptor(owner, key);
  Object.defineProperty(owner, key, { value, configurable: true, writable: true });
  return () => {
    if (own === undefined) Reflect.deleteProperty(owner, key);
    else Object.defineProperty(owner, key, own);
  };
}
