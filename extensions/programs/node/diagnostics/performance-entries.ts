import real from 'node:perf_hooks';
import type { RecordableHistogram } from 'node:perf_hooks';
import { withCode, expectFunction, expectObject, invalidType } from '../internal/argument-errors.ts';
import { elapsed } from './event-loop-load.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';

/** Token required by the entry constructors, so that programs cannot call them. */
export const CONSTRUCTOR_TOKEN = Symbol('own');

/** Simulates `PerformanceEntry`, the base class of the entries in the performance timeline. */
export class PerformanceEntry {
  /** Makes `instanceof` also accept the entries that Node creates with its own classes. */
  static [Symbol.hasInstance](value: unknown): boolean {
    const own = Reflect.get(real, this.name) as () => void;
    return Function.prototype[Symbol.hasInstance].call(this, value) || value instanceof own;
  }

  readonly name: string;
  readonly entryType: string;
  readonly startTime: number;
  readonly duration: number;

  constructor(own: unknown, name: string, entryType: string, startTime: number, duration: number) {
    if (own !== CONSTRUCTOR_TOKEN)
      throw withCode(new TypeError('Illegal constructor'), 'ERR_ILLEGAL_CONSTRUCTOR');
    this.name = name;
    this.entryType = entryType;
    this.startTime = startTime;
    this.duration = duration;
  }

  toJSON(): object {
    return { ...this };
  }
}

/** The basic fields of a performance entry. */
export type EntryFields = Pick<PerformanceEntry, 'name' | 'entryType' | 'startTime' | 'duration'>;

/** The entries in a program's performance timeline. */
export const bufferedEntries = new ProgramLocal<EntryFields[]>(() => []);

/** A program's connected `PerformanceObserver`s. */
export const entryObservers = new ProgramLocal(() => new Set<{ enqueueEntry(entry: EntryFields): void }>());

/** Passes an entry to the program's observers. */
export function notifyObservers(entry: EntryFields): void {
  for (const each of entryObservers.get()) each.enqueueEntry(entry);
}

/** Emits an entry for an operation that has just ended, if there are observers. */
export function emitEntry(type: string, name: string, startTime: number, detail: object): void {
  if (entryObservers.get().size === 0) return;
  const entry = new PerformanceEntry(CONSTRUCTOR_TOKEN, name, type, startTime, elapsed() - startTime);
  notifyObservers(Object.assign(entry, { detail }));
}

interface MarkOptions {
  readonly startTime?: number;
  readonly detail?: unknown;
}

/** Validates the arguments of a mark with Node's constructor. */
function expectMark(given: readonly unknown[]): void {
  Reflect.construct(real.PerformanceMark, given);
  // Node's constructor stores the time of each mark.
  real.performance.clearMarks(`${given[0] as string}`);
}

/** Simulates `PerformanceMark`, whose default start time comes from the simulated clock. */
export class PerformanceMark extends PerformanceEntry {
  readonly detail: unknown;

  constructor(...given: [name: unknown, options?: MarkOptions | null]) {
    expectMark(given);
    const { startTime = elapsed(), detail = null } = given[1] ?? {};
    super(CONSTRUCTOR_TOKEN, `${given[0] as string}`, 'mark', startTime, 0);
    this.detail = structuredClone(detail) ?? null;
  }
}

/** Simulates `PerformanceMeasure`. */
export class PerformanceMeasure extends PerformanceEntry {
  readonly detail: unknown;

  constructor(own: unknown, name: string, startTime: number, duration: number, detail: unknown) {
    super(own, name, 'measure', startTime, duration);
    this.detail = detail ?? null;
  }
}

for (const each of [PerformanceMark, PerformanceMeasure])
  Object.defineProperty(each.prototype, Symbol.toStringTag, { configurable: true, value: each.name });

/** Creates a measure, for `performance.measure`. */
export function newMeasure(
  name: string,
  startTime: number,
  duration: number,
  detail: unknown,
): PerformanceMeasure {
  return new PerformanceMeasure(CONSTRUCTOR_TOKEN, name, startTime, duration, detail);
}

type Callable = (...values: unknown[]) => unknown;

/** Implements `performance.timerify`. `now` reads the program's clock, in milliseconds. */
export function timerify(
  callee: unknown,
  now: () => number,
  options: { readonly histogram?: RecordableHistogram } = {},
): Callable {
  expectFunction('fn', callee);
  expectObject('options', options);
  const { histogram } = options;
  if (
    histogram !== undefined &&
    typeof (histogram as Partial<RecordableHistogram> | null)?.record !== 'function'
  )
    throw invalidType('options.histogram', 'an instance of RecordableHistogram', histogram);
  const recordCall = (startTime: number, values: readonly unknown[]): void => {
    const duration = now() - startTime;
    // A histogram cannot record 0.
    histogram?.record(Math.max(1, Math.ceil(duration * 1e6)));
    const entry = new PerformanceEntry(CONSTRUCTOR_TOKEN, callee.name, 'function', startTime, duration);
    Object.assign(entry, { detail: values }, values);
    notifyObservers(entry);
  };
  function timerified(this: unknown, ...values: unknown[]): unknown {
    const start = now();
    const result: unknown =
      new.target === undefined
        ? Reflect.apply(callee as Callable, this, values)
        : Reflect.construct(callee as Callable, values);
    if (result instanceof Promise)
      void result.finally(() => recordCall(start, values)).catch(() => undefined);
    else recordCall(start, values);
    return result;
  }
  return Object.defineProperties(timerified, {
    length: { configurable: false, enumerable: true, value: callee.length },
    name: { configurable: false, enumerable: true, value: `timerified ${callee.name}` },
  });
}
