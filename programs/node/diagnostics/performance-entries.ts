import real from 'node:perf_hooks';
import type { RecordableHistogram } from 'node:perf_hooks';
import { program } from '../../runtime/current.ts';
import { withCode, expectFunction, expectObject, invalidType } from '../internal/argument-errors.ts';
import { elapsed } from './event-loop-load.ts';
import { measureRequests } from '../http/measured-requests.ts';
import { setImmediate } from '../timers/timers.ts';

/** Token required by the entry constructors, so that programs cannot call them. */
export const CONSTRUCTOR_TOKEN = Symbol('own');

/** `PerformanceEntry`. */
export class PerformanceEntry {
  /** Node creates some entries with its own classes. */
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

/** Passes an entry to the program's observers. */
export function notifyObservers(entry: EntryFields): void {
  for (const each of program().observers) each.notice(entry);
}

/** Emits an entry for an operation that has just ended, if there are observers. */
export function emitEntry(type: string, name: string, startTime: number, detail: object): void {
  const { observers } = program();
  if (observers.size === 0) return;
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

/** `PerformanceMark`. */
export class PerformanceMark extends PerformanceEntry {
  readonly detail: unknown;

  constructor(...given: [name: unknown, options?: MarkOptions | null]) {
    expectMark(given);
    const { startTime = elapsed(), detail = null } = given[1] ?? {};
    super(CONSTRUCTOR_TOKEN, `${given[0] as string}`, 'mark', startTime, 0);
    this.detail = structuredClone(detail) ?? null;
  }
}

/** `PerformanceMeasure`. */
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

/** The argument of an observer's callback. */
export class PerformanceObserverEntryList {
  private readonly entries: readonly EntryFields[];

  constructor(entries: readonly EntryFields[]) {
    this.entries = [...entries].sort((a, b) => a.startTime - b.startTime);
  }

  getEntries(): readonly EntryFields[] {
    return [...this.entries];
  }

  getEntriesByName(name: string, type?: string): readonly EntryFields[] {
    return this.entries.filter(
      (each) => each.name === name && (type === undefined || each.entryType === type),
    );
  }

  getEntriesByType(type: string): readonly EntryFields[] {
    return this.entries.filter(({ entryType }) => entryType === type);
  }
}

interface ObserveOptions {
  readonly entryTypes?: readonly string[];
  readonly type?: string;
  readonly buffered?: boolean;
}

/** `PerformanceObserver`, for the entries of a simulated program. */
export class PerformanceObserver {
  static readonly supportedEntryTypes = Reflect.get(
    real.PerformanceObserver,
    'supportedEntryTypes',
  ) as readonly string[];
  private readonly callback: (list: PerformanceObserverEntryList, observer: PerformanceObserver) => void;
  private types: ReadonlySet<string> = new Set();
  private entries: EntryFields[] = [];
  /** Whether it observes with `type` rather than `entryTypes`; null if it observes nothing. */
  private isSingle: boolean | null = null;

  constructor(callback: unknown) {
    expectFunction('callback', callback);
    this.callback = callback;
  }

  observe(options: ObserveOptions = {}): void {
    // Node validates the options.
    const validator = new real.PerformanceObserver(() => undefined);
    validator.observe({ ...options, buffered: false } as Parameters<typeof validator.observe>[0]);
    validator.disconnect();
    const { entryTypes, type, buffered = false } = options;
    const isSingle = type !== undefined;
    if (this.isSingle !== null && this.isSingle !== isSingle)
      throw new DOMException(
        `PerformanceObserver can not change to ${isSingle ? 'single observation' : 'multiple observations'}`,
        'InvalidModificationError',
      );
    this.isSingle = isSingle;
    const own = program();
    this.types = new Set(entryTypes ?? [...this.types, type ?? '']);
    own.observers.add(this);
    measureRequests(this.types);
    if (buffered) for (const each of own.measured) this.notice(each);
  }

  disconnect(): void {
    this.isSingle = null;
    program().observers.delete(this);
    this.entries = [];
  }

  takeRecords(): readonly EntryFields[] {
    return this.entries.splice(0);
  }

  /** Queues an entry for the callback, if its type is observed. */
  notice(entry: EntryFields): void {
    if (!this.types.has(entry.entryType)) return;
    this.entries.push(entry);
    if (this.entries.length > 1) return;
    setImmediate(() => {
      const entries = this.takeRecords();
      if (entries.length > 0) this.callback(new PerformanceObserverEntryList(entries), this);
    });
  }
}

type Callable = (...values: unknown[]) => unknown;

/** `performance.timerify`. `now`: the time of the program's clock. */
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
