import { inspect, promisify } from 'node:util';
import type { Micros } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import { CALLBACK_CALL_OWNER, LOOP_TURN_MICROS } from '../../runtime/timer-queue.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { abortError } from '../internal/abort-error.ts';
import { withCode, expectBoolean, expectObject, invalidType } from '../internal/argument-errors.ts';
import { SimulatedAsyncResource } from '../diagnostics/resources.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import { TimerIds } from './timer-ids.ts';
import { recordOrigin } from '../../runtime/origins.ts';

type Callback = (...values: unknown[]) => void;

/** The key under which Node stores whether a timer is referenced. */
const REFED = Symbol('refed');

const NO_VALUES: readonly unknown[] = [];

/** The longest timer delay that Node allows, in milliseconds. Node replaces a longer one with 1 ms. */
export const TIMEOUT_MAX_MS = 2 ** 31 - 1;

/** The delay from which a timer can still be pending when a system is found stuck, and so needs its source line. */
const LONG_DELAY_MS = 20_000;

const timerIds = new ProgramLocal(() => new TimerIds<Timeout>());

/** The timer that is being called now. */
let runningTimer: Timeout | null = null;

function setRunningTimer(timer: Timeout | null): void {
  runningTimer = timer;
}

/** Whether the running timer is referenced and not cancelled: it counts as active until its callback returns. */
export const isRefedTimerRunning = (): boolean => runningTimer?.hasRef() === true && !runningTimer._destroyed;

/** The result of `setTimeout` and `setInterval`. Packages read the underscore fields. */
export class Timeout {
  /** The delay in milliseconds; -1 once cancelled. */
  _idleTimeout: number;
  _onTimeout: Callback | null | undefined;
  _timerArgs: readonly unknown[] | undefined;
  /** The repeat interval. Programs set it to turn a timeout into an interval, or the reverse. */
  _repeat: number | null;
  /** Whether the timer is cancelled or has fired for the last time. `refresh` restarts only the latter. */
  _destroyed = false;
  /**
   * The kernel's pending timer, which asks this object's `hasRef` whether to keep the program alive. It is
   * null while none is pending, and so during the callback, unless that calls `refresh`.
   */
  #timer: Timer | null = null;
  [REFED] = true;

  constructor(callback: Callback, delay: unknown, values: readonly unknown[], repeats: boolean) {
    if (typeof callback !== 'function') throw invalidCallback(callback);
    const ms = (delay as number) * 1;
    this._idleTimeout = ms >= 1 && ms <= TIMEOUT_MAX_MS ? ms : 1;
    if (!(ms >= 0 && ms <= TIMEOUT_MAX_MS) && delay !== undefined) warnOfDelay(ms);
    this._onTimeout = bindToContext(callback, 'Timeout', repeats, this);
    this._timerArgs = values.length === 0 ? undefined : values;
    this._repeat = repeats ? this._idleTimeout : null;
    const owner = program();
    if (repeats || ms >= LONG_DELAY_MS || owner.recordsAllOrigins) recordOrigin(owner, this);
    this.refresh();
  }

  refresh(): this {
    return this.begin(0);
  }

  /** Schedules the timer. `passed` is the part of the delay that has already elapsed. */
  private begin(passed: Micros): this {
    this.stop();
    if (this._idleTimeout < 0) return this;
    this._destroyed = false;
    this.#timer = program().kernel.after(this.wait() - passed, () => this.fire(), this);
    return this;
  }

  /**
   * Runs the callback, which may cancel or refresh the timer, so the fields are read again afterwards. An
   * interval counts from the start of its callback, and continues even if that throws.
   */
  private fire(): void {
    this.#timer = null;
    const { kernel } = program();
    const start = kernel.now;
    setRunningTimer(this);
    try {
      if (this._onTimeout) Reflect.apply(this._onTimeout, this, this._timerArgs ?? NO_VALUES);
    } finally {
      setRunningTimer(null);
      if (this._repeat && this._idleTimeout !== -1) {
        this._idleTimeout = this._repeat;
        this.begin(kernel.now - start);
      } else if (this.#timer === null) this._destroyed = true;
    }
  }

  close(): this {
    this._onTimeout = undefined;
    this._timerArgs = undefined;
    if (this._destroyed) return this;
    this.stop();
    this._destroyed = true;
    this._idleTimeout = -1;
    return this;
  }

  private stop(): void {
    if (this.#timer !== null) this.#timer.callback = null;
    this.#timer = null;
  }

  ref(): this {
    this[REFED] = true;
    return this;
  }

  unref(): this {
    this[REFED] = false;
    return this;
  }

  hasRef(): boolean {
    return this[REFED];
  }

  /**
   * The timer's link in Node's list of timers, which packages read. It is null when the timer is not
   * scheduled.
   */
  get _idleNext(): object | null {
    return this.#timer;
  }

  get _idlePrev(): object | null {
    return this.#timer;
  }

  /** The time at which the timer was set, in milliseconds since the start of the program. */
  get _idleStart(): number {
    const { kernel } = program();
    const set = this.#timer === null ? kernel.now : this.#timer.due - this._idleTimeout * 1000;
    return Math.max(0, Math.trunc((set - kernel.startedAt) / 1000));
  }

  [Symbol.toPrimitive](): number {
    return timerIds.get().idOf(this);
  }

  /**
   * Draws the delay after which the timer really fires, in microseconds: the requested delay plus a small
   * random lateness.
   */
  protected wait(): Micros {
    return program().timerLists.nextDelay(Math.trunc(this._idleTimeout));
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** Formats the timer for `util.inspect`, with the fields that Node's `Timeout` shows. */
  [inspect.custom](_depth: number, options: object, inspectValue: typeof inspect): string {
    const { _idleTimeout, _idleStart, _onTimeout, _timerArgs, _repeat, _destroyed } = this;
    const near = this.#timer === null ? null : new TimersList();
    const fields = {
      _idleTimeout,
      _idlePrev: near,
      _idleNext: near,
      _idleStart,
      _onTimeout,
      _timerArgs,
      _repeat,
      _destroyed,
      [REFED]: this[REFED],
    };
    return inspectAs('Timeout', fields, options, inspectValue);
  }
}

/** The types of warning about a delay that a program has got. */
const delayWarnings = new ProgramLocal(() => new Set<string>());

/** Warns of a delay that was replaced. Node repeats only the warning of an overflow. */
function warnOfDelay(ms: number): void {
  const [type, problem] =
    ms > 0
      ? ['Overflow', 'does not fit into a 32-bit signed integer']
      : ms < 0
        ? ['Negative', 'is a negative number']
        : ['NaN', 'is not a number'];
  if (delayWarnings.get().has(type)) return;
  if (type !== 'Overflow') delayWarnings.get().add(type);
  program().process.emitWarning(`${ms} ${problem}.\nTimeout duration was set to 1.`, `Timeout${type}Warning`);
}

/** Classes with Node's names, for `inspect`. */
const INSPECT_CLASSES = { Timeout: namedClass('Timeout'), Immediate: namedClass('Immediate') };

/** Names a class at run time: a bundler would rename one of two classes with the same name. */
function namedClass(name: string): new () => object {
  return Object.defineProperty(class {}, 'name', { value: name });
}

class TimersList {
  readonly priorityQueuePosition = 1;
}

function inspectAs(
  name: keyof typeof INSPECT_CLASSES,
  fields: object,
  options: object,
  inspectValue: typeof inspect,
): string {
  return inspectValue(Object.assign(new INSPECT_CLASSES[name](), fields), { ...options, depth: 0 });
}

/** The result of `setImmediate`. */
export class Immediate {
  _onImmediate: Callback | null | undefined;
  _argv: readonly unknown[] | undefined;
  readonly #timer: Timer;
  [REFED] = true;

  constructor(callback: Callback, values: readonly unknown[]) {
    if (typeof callback !== 'function') throw invalidCallback(callback);
    this._onImmediate = bindToContext(callback, 'Immediate', false, this);
    this._argv = values.length === 0 ? undefined : values;
    this.#timer = program().kernel.after(LOOP_TURN_MICROS, () => this.call(), this);
  }

  private call(): void {
    const { _onImmediate: callback, _argv: values } = this;
    try {
      if (callback) Reflect.apply(callback, this, values ?? NO_VALUES);
    } finally {
      this.clearCallback();
    }
  }

  close(): void {
    this.#timer.callback = null;
    this.clearCallback();
  }

  private clearCallback(): void {
    this._onImmediate = undefined;
    this._argv = undefined;
  }

  /** Whether the immediate has run or was cancelled. */
  get _destroyed(): boolean {
    return this.#timer.callback === null;
  }

  ref(): this {
    this[REFED] = true;
    return this;
  }

  unref(): this {
    this[REFED] = false;
    return this;
  }

  hasRef(): boolean {
    return this[REFED] && !this._destroyed;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** Formats the immediate for `util.inspect`, with the fields that Node's `Immediate` shows. */
  [inspect.custom](_depth: number, options: object, inspectValue: typeof inspect): string {
    const { _onImmediate, _argv, _destroyed } = this;
    const fields = { _idleNext: null, _idlePrev: null, _onImmediate, _argv, _destroyed };
    return inspectAs(
      'Immediate',
      { ...fields, [REFED]: _destroyed ? null : this[REFED] },
      options,
      inspectValue,
    );
  }
}

/**
 * Binds a callback to the current async context. `type` is Node's resource type; `publicResource` is the resource object that
 * programs see, if it is one of theirs.
 */
export function bindToContext(
  callback: Callback,
  type = 'FSREQCALLBACK',
  repeats = false,
  publicResource?: object,
): Callback {
  const { keepsContext, inDomain } = program();
  if (!keepsContext) return callback;
  const resource = new SimulatedAsyncResource(type, repeats, publicResource);
  const domainBound = inDomain?.(callback) ?? callback;
  const guarded = function (this: unknown, ...values: unknown[]): void {
    try {
      Reflect.apply(domainBound, this, values);
    } catch (error) {
      program().failHere(error);
      throw error;
    }
  };
  return function (this: unknown, ...values) {
    resource.runInAsyncScope(guarded, this, ...values);
  };
}

/** Returns a function that runs actions in the current async context, as callbacks of one resource of this type. */
export function captureContext(type: string): (action: () => void) => void {
  return bindToContext((action) => (action as () => void)(), type, true);
}

/**
 * Calls back in the next event loop iteration, for work that Node does in the thread pool. `type` is Node's resource
 * type.
 */
export function afterTurn(type: string, callback: Callback): void {
  afterWork(type, LOOP_TURN_MICROS, callback);
}

/** Like `afterTurn`, for thread pool work that takes `micros`. */
export function afterWork(type: string, micros: number, callback: Callback): void {
  program().kernel.after(micros, bindToContext(callback, type), CALLBACK_CALL_OWNER);
}

function invalidCallback(callback: unknown): TypeError {
  return invalidType('callback', 'of type function', callback);
}

/** Implements `setTimeout` on the program's simulated clock. */
export function setTimeout(callback: Callback, delay?: number, ...values: unknown[]): Timeout {
  return new Timeout(callback, delay, values, false);
}

/** Implements `setInterval` on the program's simulated clock. */
export function setInterval(callback: Callback, delay?: number, ...values: unknown[]): Timeout {
  return new Timeout(callback, delay, values, true);
}

/** Implements `setImmediate`. The callback runs after one simulated event loop iteration. */
export function setImmediate(callback: Callback, ...values: unknown[]): Immediate {
  return new Immediate(callback, values);
}

/** Implements `clearTimeout` for a timer or its numeric id. */
export function clearTimeout(timer: unknown): void {
  if (timer instanceof Timeout) timer.close();
  else if (typeof timer === 'number' || typeof timer === 'string')
    timerIds.get().timerOf(Number(timer))?.close();
}

/**
 * Implements `clearInterval`. It is a separate function from `clearTimeout` only so that it has its own name.
 */
export const clearInterval = (timer: unknown): void => clearTimeout(timer);

/** Implements `clearImmediate`. */
export function clearImmediate(immediate: unknown): void {
  if (immediate instanceof Immediate) immediate.close();
}

interface TimerOptions {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

/**
 * Validates the arguments of a `timers/promises` function. @throws Node's error for invalid options or an
 * invalid delay
 */
function expectTimerOptions(options: unknown, delay?: unknown): asserts options is TimerOptions {
  if (delay !== undefined && typeof delay !== 'number') throw invalidType('delay', 'of type number', delay);
  expectObject('options', options);
  const { signal, ref } = options as Record<string, unknown>;
  if (signal !== undefined && !(typeof signal === 'object' && signal !== null && 'aborted' in signal))
    throw invalidType('options.signal', 'an instance of AbortSignal', signal);
  if (ref !== undefined) expectBoolean('options.ref', ref);
}

/**
 * Implements the functions of `timers/promises`: returns a promise that resolves with `value` when the timer
 * that `start` creates has fired.
 */
function timerPromise<V>(
  start: (done: () => void) => Timeout | Immediate,
  value: V,
  options: unknown = {},
  delay?: unknown,
): Promise<V> {
  return new Promise((resolve, reject) => {
    expectTimerOptions(options, delay);
    const { signal, ref = true } = options;
    if (signal?.aborted === true) {
      reject(abortError(signal));
      return;
    }
    const abort = (): void => {
      timer.close();
      reject(abortError(signal));
    };
    const timer = start(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    if (!ref) timer.unref();
    signal?.addEventListener('abort', abort, { once: true });
  });
}

/** `setInterval` of `timers/promises`: ticks that occur while the consumer is busy are yielded later. */
async function* intervals<V>(delay?: number, value?: V, options: unknown = {}): AsyncGenerator<V> {
  expectTimerOptions(options, delay);
  const { signal, ref = true } = options;
  if (signal?.aborted === true) throw abortError(signal);
  let count = 0;
  let wake = (): void => undefined;
  const timer = setInterval(() => {
    count += 1;
    wake();
  }, delay);
  if (!ref) timer.unref();
  const abort = (): void => {
    timer.close();
    wake();
  };
  signal?.addEventListener('abort', abort, { once: true });
  try {
    const isAborted = (): boolean => signal?.aborted ?? false;
    while (!isAborted()) {
      if (count === 0)
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      for (; count > 0; count -= 1) yield value as V;
    }
    throw abortError(signal);
  } finally {
    timer.close();
    signal?.removeEventListener('abort', abort);
  }
}

function expectScheduler(self: unknown): void {
  if (!(self instanceof Scheduler))
    throw withCode(new TypeError('Value of "this" must be of type Scheduler'), 'ERR_INVALID_THIS');
}

/** Simulates `timers.promises.scheduler`, with its methods `wait` and `yield`. */
class Scheduler {
  constructor() {
    throw withCode(new TypeError('Illegal constructor'), 'ERR_ILLEGAL_CONSTRUCTOR');
  }

  wait(delay: number, options?: TimerOptions): Promise<void> {
    expectScheduler(this);
    return promises.setTimeout(delay, undefined, options);
  }

  yield(): Promise<void> {
    expectScheduler(this);
    return promises.setImmediate(undefined);
  }
}

/** The exports of the simulated `node:timers/promises`. */
export const promises = {
  setTimeout: <V>(delay?: number, value?: V, options?: TimerOptions): Promise<V> =>
    timerPromise((done) => setTimeout(done, delay), value as V, options, delay),
  setImmediate: <V>(value?: V, options?: TimerOptions): Promise<V> =>
    timerPromise((done) => setImmediate(done), value as V, options),
  setInterval: intervals,
  scheduler: Object.create(Scheduler.prototype) as Scheduler,
};

Object.defineProperty(setTimeout, promisify.custom, { value: promises.setTimeout, enumerable: true });
Object.defineProperty(setImmediate, promisify.custom, { value: promises.setImmediate, enumerable: true });
