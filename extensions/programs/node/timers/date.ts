import real from 'node:perf_hooks';
import { program, currentProgramOrNull } from '../../runtime/current.ts';
import { withCode } from '../internal/argument-errors.ts';
import { BOOT_MS, elapsed, eventLoopUtilization, nodeTiming } from '../diagnostics/event-loop-load.ts';
import {
  PerformanceMark,
  newMeasure,
  timerify,
  bufferedEntries,
  notifyObservers,
} from '../diagnostics/performance-entries.ts';
import type { EntryFields } from '../diagnostics/performance-entries.ts';
import {
  bufferEntry,
  setResourceBufferCount,
  setResourceBufferLimit,
} from '../diagnostics/resource-timing.ts';
import { createDateClass } from '../../../../platform/locale/locale-date.ts';

/** Each program's patches to `Date`, such as its own `now`. */
const dateChanges = new WeakMap<object, object>();

/**
 * The `Date` class that programs see, which reads the clock of the current program's machine. All programs
 * share it, as they share the `constructor` property of dates.
 */
export const SimulatedDate: DateConstructor = new Proxy(
  createDateClass(() => Math.floor(program().kernel.readMilliseconds())),
  {
    get(shared, key) {
      const changes = dateChanges.get(currentProgramOrNull() ?? shared);
      return Reflect.get(changes !== undefined && key in changes ? changes : shared, key) as unknown;
    },
    // Assignments also reach this trap.
    defineProperty(_shared, key, descriptor) {
      const changes = dateChanges.get(program()) ?? (Object.create(null) as object);
      dateChanges.set(program(), changes);
      return Reflect.defineProperty(changes, key, { ...descriptor, configurable: true });
    },
  },
);

type Call = (...given: unknown[]) => unknown;

/** An entry of the performance timeline. */
export type Entry = EntryFields;

/** The options of `mark` and `measure`. */
export interface EntryOptions {
  readonly detail?: unknown;
  readonly startTime?: number;
  readonly start?: string | number;
  readonly end?: string | number;
  readonly duration?: number;
}

const timeOrigin = (): number => {
  const { kernel } = program();
  return kernel.milliseconds - (kernel.now - kernel.startedAt) / 1000 - BOOT_MS;
};

/**
 * Validates the arguments of `performance.measure` by calling Node's real method. Names of marks are first
 * replaced with a timestamp, because the program's marks do not exist in Node's own timeline.
 */
function expectMeasure(given: readonly unknown[]): void {
  const [name, from, ...others] = given;
  const known = (at: unknown): unknown => (typeof at === 'string' ? 0 : at);
  const options =
    typeof from === 'object' && from !== null
      ? Object.fromEntries(
          Object.entries(from).map(([key, value]) => [key, key === 'detail' ? null : known(value)]),
        )
      : undefined;
  const checked = options === undefined ? given.slice(0, 1) : [name, options, ...others.map(known)];
  Reflect.apply(Reflect.get(real.performance, 'measure') as Call, real.performance, checked);
  real.performance.clearMeasures(name as string);
}

function measure(...given: [name: string, from?: string | EntryOptions | null, to?: string]): Entry {
  expectMeasure(given);
  const [name, from, to] = given;
  const named = typeof from === 'string' ? { start: from } : from;
  const options: EntryOptions = { ...named, ...(to === undefined ? {} : { end: to }) };
  const { start, duration, detail = null } = options;
  const until =
    start === undefined || duration === undefined ? (options.end ?? elapsed()) : timeOf(start) + duration;
  const end = timeOf(until);
  const before = duration === undefined || options.end === undefined ? 0 : end - duration;
  const startTime = start === undefined ? before : timeOf(start);
  return addEntry(newMeasure(name, startTime, end - startTime, detail));
}

const missingArgument = (name: string): Error =>
  withCode(new TypeError(`The "${name}" argument must be specified`), 'ERR_MISSING_ARGS');

/** Returns the entries of the current program's performance timeline, sorted by start time. */
const entries = (): Entry[] => [...bufferedEntries.get()].sort((a, b) => a.startTime - b.startTime);

/** Each program's event target for `performance`. */
const targets = new WeakMap<object, EventTarget>();

function target(): EventTarget {
  const own = program();
  const known = targets.get(own) ?? new EventTarget();
  targets.set(own, known);
  return known;
}

function onTarget(name: 'addEventListener' | 'removeEventListener', given: readonly unknown[]): void {
  Reflect.apply(Reflect.get(target(), name) as Call, target(), given);
}

const methods = {
  get timeOrigin(): number {
    return timeOrigin();
  },
  now: elapsed,
  mark(...given: [name: string, options?: EntryOptions]): Entry {
    return addEntry(new PerformanceMark(...given));
  },
  measure,
  getEntries: entries,
  getEntriesByName(...given: [name: string, type?: string]): readonly Entry[] {
    if ((given.length as number) === 0) throw missingArgument('name');
    const [name, type = null] = given;
    return entries().filter((entry) => entry.name === name && (type === null || entry.entryType === type));
  },
  getEntriesByType(...given: [type: string]): readonly Entry[] {
    if ((given.length as number) === 0) throw missingArgument('type');
    return entries().filter(({ entryType }) => entryType === given[0]);
  },
  clearMarks: (name?: string): void => clear('mark', name),
  clearMeasures: (name?: string): void => clear('measure', name),
  clearResourceTimings(name?: string): void {
    clear('resource', name);
    setResourceBufferCount(bufferedEntries.get().filter(({ entryType }) => entryType === 'resource').length);
  },
  /**
   * Implements `performance.markResourceTiming`. Node creates the entry, which is then moved from Node's
   * buffer to the program's.
   */
  markResourceTiming(...given: unknown[]): Entry {
    const make = Reflect.get(real.performance, 'markResourceTiming') as Call;
    const entry = Reflect.apply(make, real.performance, given) as Entry;
    real.performance.clearResourceTimings();
    bufferEntry(entry, () => target().dispatchEvent(new Event('resourcetimingbufferfull')));
    return entry;
  },
  eventLoopUtilization,
  nodeTiming,
  setResourceTimingBufferSize(...given: [limit: number]): void {
    if ((given.length as number) === 0) throw missingArgument('maxSize');
    setResourceBufferLimit(given[0]);
  },
  timerify: (
    callee: unknown,
    options?: Parameters<typeof timerify>[2],
  ): ((...values: unknown[]) => unknown) => timerify(callee, elapsed, options),
  toJSON: (): object => ({
    nodeTiming,
    timeOrigin: timeOrigin(),
    eventLoopUtilization: eventLoopUtilization(),
  }),
  addEventListener: (...given: readonly unknown[]): void => onTarget('addEventListener', given),
  removeEventListener: (...given: readonly unknown[]): void => onTarget('removeEventListener', given),
  dispatchEvent: (event: Event): boolean => target().dispatchEvent(event),
};

/** The simulated global `performance`, which reads the clock of the program's machine. */
export const performance = Object.create(
  Object.create(
    Object.getPrototypeOf(real.performance) as object,
    Object.fromEntries(
      Object.entries(Object.getOwnPropertyDescriptors(methods)).map(([name, property]) => [
        name,
        { ...property, enumerable: false },
      ]),
    ),
  ) as object,
) as typeof methods;

function addEntry(entry: Entry): Entry {
  bufferedEntries.get().push(entry);
  notifyObservers(entry);
  return entry;
}

/** Resolves a timestamp or the name of a mark to a time. */
function timeOf(at: string | number): number {
  if (typeof at === 'number') return at;
  const ofNode: unknown = Reflect.get(nodeTiming, at);
  if (typeof ofNode === 'number') return ofNode;
  const mark = bufferedEntries.get().findLast(({ name, entryType }) => name === at && entryType === 'mark');
  if (mark === undefined)
    throw new DOMException(`The "${at}" performance mark has not been set`, 'SyntaxError');
  return mark.startTime;
}

function clear(type: Entry['entryType'], given?: unknown): void {
  const measured = bufferedEntries.get();
  const name = given === undefined ? undefined : `${given as string}`;
  const kept = measured.filter(
    (entry) => entry.entryType !== type || (name !== undefined && entry.name !== name),
  );
  measured.splice(0, measured.length, ...kept);
}

/** The `Math` that programs see, whose `random()` draws from the program's seeded generator. */
export const SimulatedMath: typeof Math = Object.create(Math, {
  random: { value: () => program().kernel.randomFraction(), writable: true, configurable: true },
}) as typeof Math;
