import type { ImpureCall } from '../../sim/index.ts';

type Callable = (...values: unknown[]) => unknown;

/** How far the clock is shifted, in milliseconds: another hour, minute, second and millisecond. */
const LATER = 3_661_001;

const later = (time: unknown): unknown => Number(time) + LATER;
const asItIs = (value: unknown): unknown => value;

const CLOCK = "Use the 'now' argument of start and step.";
const CHANCE = 'For a random time, set a timer with a range; for an id, use the incarnation.';
const DELAY = "Use a timer of the process: 'out.setTimer'.";

/** Clocks, random numbers and delays, by the object that has them. `Date` is seen to separately. */
const SOURCES: readonly (readonly [
  name: string,
  owner: object,
  key: string,
  remedy: string,
  resultOf: (value: unknown) => unknown,
])[] = [
  ['Math.random', Math, 'random', CHANCE, asItIs],
  ['performance.now', performance, 'now', CLOCK, later],
  ['crypto.randomUUID', crypto, 'randomUUID', CHANCE, asItIs],
  ['crypto.getRandomValues', crypto, 'getRandomValues', CHANCE, asItIs],
  ['setTimeout', globalThis, 'setTimeout', DELAY, asItIs],
  ['setInterval', globalThis, 'setInterval', DELAY, asItIs],
  ['setImmediate', globalThis, 'setImmediate', DELAY, asItIs],
];

/**
 * Calls a synchronous function with a shifted clock, and reports its calls of clocks and random numbers. Whatever
 * depends on them comes out differently than before.
 */
export function withImpureCalls<R>(action: () => R, called: (call: ImpureCall) => void): R {
  const restore = [
    replaced(globalThis, 'Date', dateLater(called)),
    ...SOURCES.map(([name, owner, key, hint, resultOf]) => {
      const real = Reflect.get(owner, key) as Callable;
      const replacement = (...values: unknown[]): unknown => {
        called({ name, remedy: hint, at: errorOf(name, replacement) });
        return resultOf(Reflect.apply(real, owner, values));
      };
      return replaced(owner, key, replacement);
    }),
  ];
  try {
    return action();
  } finally {
    for (const each of restore) each();
  }
}

function dateLater(called: (call: ImpureCall) => void): DateConstructor {
  const real = Date;
  const report = (name: string, callee: Callable): number => {
    called({ name, remedy: CLOCK, at: errorOf(name, callee) });
    return real.now() + LATER;
  };
  const now = (): number => report('Date.now', now);
  const apply = (): string => new real(report('Date', apply)).toString();
  const construct = (_target: unknown, values: unknown[], made: Callable): Date => {
    const given = values.length > 0 ? values : [report('new Date', construct as Callable)];
    return Reflect.construct(real, given, made) as Date;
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

/** Puts a value in the place of another one. Returns what puts that back. */
function replaced(owner: object, key: string, value: unknown): () => void {
  const own = Object.getOwnPropertyDescriptor(owner, key);
  Object.defineProperty(owner, key, { value, configurable: true, writable: true });
  return () => {
    if (own === undefined) Reflect.deleteProperty(owner, key);
    else Object.defineProperty(owner, key, own);
  };
}
