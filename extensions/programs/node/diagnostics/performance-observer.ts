import real from 'node:perf_hooks';
import { expectFunction } from '../internal/argument-errors.ts';
import { measureRequests } from '../http/measured-requests.ts';
import { setImmediate } from '../timers/timers.ts';
import type { EntryFields } from './performance-entries.ts';
import { bufferedEntries, entryObservers } from './performance-entries.ts';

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
  /**
   * Whether the observer was registered with `type` rather than `entryTypes`; null while it observes nothing.
   */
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
    const observers = entryObservers.get();
    this.types = new Set(entryTypes ?? [...this.types, type ?? '']);
    observers.add(this);
    measureRequests(this.types);
    if (!buffered) return;
    for (const each of bufferedEntries.get()) if (each.entryType === type) this.enqueueEntry(each);
  }

  disconnect(): void {
    this.isSingle = null;
    this.types = new Set();
    entryObservers.get().delete(this);
    this.entries = [];
  }

  takeRecords(): readonly EntryFields[] {
    return this.entries.splice(0);
  }

  /** Queues an entry for the callback, if its type is observed. */
  enqueueEntry(entry: EntryFields): void {
    if (!this.types.has(entry.entryType)) return;
    this.entries.push(entry);
    if (this.entries.length > 1) return;
    setImmediate(() => {
      const entries = this.takeRecords();
      if (entries.length > 0) this.callback(new PerformanceObserverEntryList(entries), this);
    });
  }
}
