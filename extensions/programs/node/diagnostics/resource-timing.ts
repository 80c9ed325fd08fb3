import real from 'node:perf_hooks';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { BOOT_MS } from './event-loop-load.ts';
import {
  CONSTRUCTOR_TOKEN,
  PerformanceEntry,
  notifyObservers,
  bufferedEntries,
} from './performance-entries.ts';
import type { EntryFields } from './performance-entries.ts';
import { setImmediate } from '../timers/timers.ts';

/** Default size of the resource timing buffer. */
const DEFAULT_BUFFER_SIZE = 250;

/** Bytes that Node adds to a body's size for the headers. */
const HEADER_BYTES = 300;

/**
 * The timing fields that equal the request's start time. Individual phases have no duration; only the whole
 * request has one.
 */
const STARTS = [
  'fetchStart',
  'domainLookupStart',
  'domainLookupEnd',
  'connectStart',
  'connectEnd',
  'requestStart',
];
const ENDS = ['responseStart', 'responseEnd'];
const NEVER = ['workerStart', 'redirectStart', 'redirectEnd', 'secureConnectionStart'];

/** The size of a response's body, and its status. */
interface FetchResult {
  readonly bytes: number;
  readonly status: number;
}

/** The fields of newer versions that the running Node has, with their values for a `fetch`. */
const NEWER_FIELDS = Object.fromEntries(
  Object.entries({
    deliveryType: '',
    finalResponseHeadersStart: 0,
    firstInterimResponseStart: 0,
    renderBlockingStatus: 'non-blocking',
    contentType: '',
    contentEncoding: '',
  }).filter(([name]) => name in real.PerformanceResourceTiming.prototype),
);

/** Simulates `PerformanceResourceTiming`, the timeline entry of a `fetch` request. */
export class PerformanceResourceTiming extends PerformanceEntry {
  readonly #bytes: number = 0;
  readonly #status: number = 0;

  constructor(
    own: unknown,
    name: string,
    startTime: number,
    duration: number,
    { bytes, status }: FetchResult,
  ) {
    super(own, name, 'resource', startTime, duration);
    this.#bytes = bytes;
    this.#status = status;
  }

  override toJSON(): object {
    const { startTime, duration } = this;
    const at = (names: readonly string[], time: number): object =>
      Object.fromEntries(names.map((name) => [name, time]));
    return {
      ...super.toJSON(),
      initiatorType: 'fetch',
      nextHopProtocol: '',
      ...at(NEVER, 0),
      ...at(STARTS, startTime),
      ...at(ENDS, startTime + duration),
      transferSize: this.#bytes + HEADER_BYTES,
      encodedBodySize: this.#bytes,
      decodedBodySize: this.#bytes,
      ...NEWER_FIELDS,
      responseStatus: this.#status,
    };
  }
}

for (const name of [
  'initiatorType',
  'nextHopProtocol',
  'transferSize',
  'encodedBodySize',
  'decodedBodySize',
].concat(NEVER, STARTS, ENDS, Object.keys(NEWER_FIELDS), 'responseStatus'))
  Object.defineProperty(PerformanceResourceTiming.prototype, name, {
    configurable: true,
    enumerable: true,
    get(this: PerformanceResourceTiming) {
      return Reflect.get(this.toJSON(), name) as unknown;
    },
  });

Object.defineProperty(PerformanceResourceTiming.prototype, Symbol.toStringTag, {
  configurable: true,
  value: 'PerformanceResourceTiming',
});

/** The state of a program's resource timing buffer. */
class ResourceTimingBuffer {
  limit = DEFAULT_BUFFER_SIZE;
  /**
   * The number of resource entries in `bufferedEntries`, which holds other types too. Whoever removes some
   * must call `setResourceBufferCount`.
   */
  count = 0;
  /** Entries that arrived while the buffer was full, until the program has had a chance to make room. */
  overflow: EntryFields[] = [];
}

const buffers = new WeakMap<RunningProgram, ResourceTimingBuffer>();

function bufferOf(own: RunningProgram): ResourceTimingBuffer {
  let known = buffers.get(own);
  if (known === undefined) buffers.set(own, (known = new ResourceTimingBuffer()));
  return known;
}

/** Implements `performance.setResourceTimingBufferSize`. */
export function setResourceBufferLimit(limit: number): void {
  bufferOf(program()).limit = limit;
}

/** Sets the number of entries in the resource timing buffer, for `performance.clearResourceTimings`. */
export function setResourceBufferCount(count: number): void {
  bufferOf(program()).count = count;
}

/** Buffers an entry. `emitBufferFull` emits `resourcetimingbufferfull`; with null, an overflowing entry is dropped. */
export function bufferEntry(entry: EntryFields, emitBufferFull: (() => void) | null): void {
  const own = program();
  const known = bufferOf(own);
  notifyObservers(entry);
  if (known.overflow.length === 0 && known.count < known.limit) {
    bufferedEntries.get(own).push(entry);
    known.count += 1;
    return;
  }
  if (emitBufferFull === null) return;
  known.overflow.push(entry);
  if (known.overflow.length > 1) return;
  setImmediate(() => {
    while (known.overflow.length > 0) {
      emitBufferFull();
      const taken = known.overflow.splice(0, Math.max(0, known.limit - known.count));
      bufferedEntries.get(own).push(...taken);
      known.count += taken.length;
      if (taken.length === 0) known.overflow = [];
    }
  });
}

/** Returns the current value of `performance.now()`, without counting as a clock read by the program. */
export function timeOfRequest(): number {
  const { kernel } = program();
  return BOOT_MS + (kernel.now - kernel.startedAt) / 1000;
}

/**
 * Records the resource timing of a completed `fetch`. `startTime` is from `timeOfRequest`, in milliseconds.
 */
export function recordFetchTiming(url: string, startTime: number, result: FetchResult): void {
  const duration = timeOfRequest() - startTime;
  bufferEntry(new PerformanceResourceTiming(CONSTRUCTOR_TOKEN, url, startTime, duration, result), null);
}
