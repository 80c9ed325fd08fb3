import { AsyncLocalStorage } from 'node:async_hooks';
import { types } from 'node:util';
import { MILLISECOND } from '../../../../sim/index.ts';
import { afterWork } from '../../node/timers/timers.ts';
import { unsupportedError } from '../../node/unsupported/unsupported.ts';
import { isRunning, program } from '../current.ts';
import { runRealWork } from '../real-work.ts';
import type { AddonRules, CallRule } from './known-addons.ts';
import { cacheResult, cachedResult, cacheKeyOf } from './pure-calls.ts';

type Call = (this: unknown, ...args: unknown[]) => unknown;

/**
 * The range of virtual time that an asynchronous addon call takes. The actual duration is drawn from the
 * seed.
 */
const DURATION_MICROS = {
  expensive: [10 * MILLISECOND, 100 * MILLISECOND],
  other: [100, MILLISECOND],
} as const;
/** The real time, in milliseconds, within which an asynchronous addon call must complete. */
const TIMEOUT_MS = 120_000;

/**
 * Records whether each expensive asynchronous function uses a promise or a callback, so that a cached result
 * is delivered the same way.
 */
const asyncStyles = new Map<
  string,
  { readonly kind: 'promise' } | { readonly kind: 'callback'; readonly noError: unknown }
>();
const wrappedPrototypes = new WeakSet<object>();

/**
 * Wraps the exports of a real addon for one start of a program, so that its calls are deterministic. `id`
 * identifies the addon's file.
 */
export function wrapAddon(real: unknown, name: string, id: string, rules: AddonRules): unknown {
  if (typeof real === 'function') return wrapFunction(real as Call, name, id, {});
  if (typeof real !== 'object' || real === null) return real;
  const entries = Object.getOwnPropertyNames(real).map((key) => {
    const value: unknown = Reflect.get(real, key);
    if (typeof value === 'function') {
      const rule = Object.hasOwn(rules, key) ? rules[key] : undefined;
      return [key, wrapFunction(value as Call, `${name}.${key}`, `${id} ${key}`, rule ?? {})];
    }
    // napi-rs groups functions in namespaces.
    const isNamespace =
      typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
    return [key, isNamespace ? wrapAddon(value, `${name}.${key}`, `${id} ${key}`, {}) : value];
  });
  return Object.fromEntries(entries) as object;
}

function wrapFunction(real: Call, name: string, id: string, rule: CallRule): Call {
  wrapMethods(real, name);
  return new Proxy(real, {
    // Lockstep's own process may use the same addon.
    apply: (_real, self, args: unknown[]) =>
      isRunning()
        ? callAddon((...given) => Reflect.apply(real, self, given), args, { name, id, rule })
        : Reflect.apply(real, self, args),
  });
}

/**
 * Wraps the methods of an addon's class in place, once. A subclass would not do, because native code creates
 * instances itself.
 */
function wrapMethods(type: Call, name: string): void {
  const prototype: unknown = type.prototype;
  if (typeof prototype !== 'object' || prototype === null || wrappedPrototypes.has(prototype)) return;
  wrappedPrototypes.add(prototype);
  for (const holder of [prototype, type])
    for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(holder)))
      if (key !== 'constructor' && typeof value === 'function')
        Reflect.defineProperty(holder, key, { value: wrapFunction(value as Call, `${name}.${key}`, '', {}) });
}

interface Callee {
  readonly name: string;
  readonly id: string;
  readonly rule: CallRule;
}

/**
 * Calls a function of a native addon, and applies its `CallRule`: arguments and random results come from the
 * simulation, and expensive results are cached. The call counts as asynchronous if it returns a promise, or
 * returns nothing and has not yet called the callback in its last argument.
 */
function callAddon(real: Call, given: readonly unknown[], callee: Callee): unknown {
  const { id, rule } = callee;
  const args = rule.prepareArgs?.(given) ?? given;
  const applySeed = rule.seedResult?.() ?? ((result: unknown) => result);
  const callback = typeof args.at(-1) === 'function' ? (args.at(-1) as Call) : null;
  const inputs = callback === null ? args : args.slice(0, -1);
  const key = rule.isExpensive ? cacheKeyOf(`${id} ${callback === null}`, inputs) : null;
  // A cached result is delivered in the style that the function used before: directly, by promise, or by
  // callback.
  const cached = cachedResult(key);
  const asyncStyle = asyncStyles.get(id);
  if (cached !== undefined && asyncStyle === undefined) return cached;
  if (cached !== undefined && asyncStyle?.kind === 'promise')
    return deliverAsPromise(Promise.resolve(cached), callee);
  if (cached !== undefined && asyncStyle?.kind === 'callback' && callback !== null)
    return deliverLater(Promise.resolve([asyncStyle.noError, cached]), callee, (values) =>
      callBack(callback, values),
    );

  // The callback is intercepted: a synchronous call passes through, and a later one completes the pending
  // work.
  let complete: ((values: unknown[]) => void) | null = null;
  let wasCalled = false;
  const intercept = function (this: unknown, ...values: unknown[]): unknown {
    wasCalled = true;
    return complete === null ? callback?.apply(this, values) : complete(values);
  };
  const result = callback === null ? real(...args) : real(...inputs, intercept);
  if (types.isPromise(result)) {
    asyncStyles.set(id, { kind: 'promise' });
    const work = result.then((value) => {
      cacheResult(key, value);
      return applySeed(value);
    });
    return deliverAsPromise(work, callee);
  }
  if (callback === null || wasCalled || result !== undefined) {
    cacheResult(callback === null ? key : null, result);
    return applySeed(result);
  }
  const work = new Promise<unknown[]>((resolve) => (complete = resolve)).then((values) => {
    const [error, value] = values;
    if (error === null || error === undefined) {
      asyncStyles.set(id, { kind: 'callback', noError: error });
      cacheResult(key, value);
    }
    return values;
  });
  return deliverLater(work, callee, (values) => callBack(callback, values));
}

const withoutStores = AsyncLocalStorage.snapshot();

/** Calls back from an addon. Such a callback does not get the stores of `AsyncLocalStorage`. */
function callBack(callback: Call, values: readonly unknown[]): unknown {
  return withoutStores(() => callback(...values));
}

function deliverAsPromise(work: Promise<unknown>, callee: Callee): Promise<unknown> {
  return new Promise((resolve) => deliverLater(Promise.allSettled([work]), callee, () => resolve(work)));
}

/**
 * Delivers the result of real asynchronous work in a later step. The current step waits for the work, while
 * virtual time stands still.
 */
function deliverLater<T>(
  work: Promise<T>,
  { name, rule }: Callee,
  deliver: (result: T) => unknown,
): undefined {
  const { kernel, termination } = program();
  const hint = `It has not completed within ${TIMEOUT_MS / 1000} s of real time: an addon may compute, but not wait for events.`;
  let outcome: { readonly result: T } | undefined;
  void runRealWork(async () => {
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<undefined>(
      (resolve) => (timer = setTimeout(() => resolve(undefined), TIMEOUT_MS)),
    );
    outcome = await Promise.race([work.then((result) => ({ result })), timeout]);
    clearTimeout(timer);
    if (outcome === undefined)
      termination.failRun(unsupportedError(`the native function ${name}`, hint, deliverLater));
  });
  const [min, max] = DURATION_MICROS[rule.isExpensive ? 'expensive' : 'other'];
  afterWork(name, kernel.random.int(min, max), () => outcome && deliver(outcome.result));
}
