import { program, currentProgramOrNull } from '../../runtime/current.ts';
import { BroadcastChannel } from '../children/broadcast-channel.ts';
import { CompressionStream, DecompressionStream } from '../zlib/compression-streams.ts';
import { webCrypto } from '../crypto/crypto.ts';
import { SimulatedDate, SimulatedMath, performance } from '../timers/date.ts';
import { fetch } from '../http/fetch.ts';
import { SimulatedFunction, simulatedEval } from './generated-code.ts';
import { watchInEveryRun } from '../../runtime/isolation/builtin-changes.ts';
import { withFreeNames } from '../../runtime/isolation/free-names.ts';
import { descriptorLike } from '../internal/function-details.ts';
import { SimulatedFinalizationRegistry, SimulatedWeakRef } from './weak-references.ts';
import { simulatedClone } from '../children/message-copies.ts';
import { MessageChannel, MessagePort } from '../children/message-ports.ts';
import { PerformanceEntry, PerformanceMark, PerformanceMeasure } from '../diagnostics/performance-entries.ts';
import { PerformanceObserver, PerformanceObserverEntryList } from '../diagnostics/performance-observer.ts';
import { PerformanceResourceTiming } from '../diagnostics/resource-timing.ts';
import {
  clearImmediate,
  clearInterval,
  clearTimeout,
  setImmediate,
  setInterval,
  setTimeout,
} from '../timers/timers.ts';
import { SimulatedWebAssembly } from './web-assembly.ts';
import { withApiGuards } from '../api/guard-api.ts';
import { locks } from '../children/locks.ts';
import { webClients } from '../http/web-socket.ts';
import { simulatedTemporal } from '../timers/temporal.ts';
import { createSessionStorage } from './session-storage.ts';
import { SimulatedAtomics } from './atomics.ts';

const navigator = {
  hardwareConcurrency: 1,
  get language(): string {
    return program().locale.language;
  },
  get languages(): readonly string[] {
    return [program().locale.language];
  },
  locks,
  platform: 'linux',
  userAgent: 'Node.js',
};

/**
 * The simulated globals. All programs share these values, so state of one program must come from `program()`.
 * A value that each start needs a copy of belongs in `own`, in {@link globalObject}, which takes precedence.
 */
const REPLACEMENTS = {
  Atomics: SimulatedAtomics,
  BroadcastChannel,
  CompressionStream,
  Date: SimulatedDate,
  DecompressionStream,
  FinalizationRegistry: SimulatedFinalizationRegistry,
  Function: SimulatedFunction,
  Math: SimulatedMath,
  MessageChannel,
  MessagePort,
  PerformanceEntry,
  PerformanceMark,
  PerformanceMeasure,
  PerformanceObserver,
  PerformanceObserverEntryList,
  PerformanceResourceTiming,
  Temporal: simulatedTemporal(),
  WeakRef: SimulatedWeakRef,
  WebAssembly: SimulatedWebAssembly,
  clearImmediate,
  clearInterval,
  clearTimeout,
  crypto: webCrypto,
  eval: simulatedEval,
  fetch,
  // As in Node without the option --localstorage-file.
  localStorage: undefined,
  navigator,
  performance,
  setImmediate,
  setInterval,
  setTimeout,
  structuredClone: simulatedClone(program),
};

/** The simulated globals, limited to those of this Node version, because packages feature-detect them. */
const GLOBALS: Readonly<Record<string, unknown>> = Object.fromEntries(
  Object.entries(REPLACEMENTS).filter(([name]) => name in globalThis),
);

/** The globals that programs share with the simulator's process: they do not access the real machine. */
const SHARED =
  `Object Array Number parseFloat parseInt Infinity NaN undefined Boolean String Symbol Promise RegExp Error
  AggregateError EvalError RangeError ReferenceError SyntaxError TypeError URIError JSON Intl ArrayBuffer SharedArrayBuffer Uint8Array
  Int8Array Uint16Array Int16Array Uint32Array Int32Array Float32Array Float64Array Uint8ClampedArray BigUint64Array BigInt64Array
  DataView Map BigInt Set WeakMap WeakSet Proxy Reflect Iterator decodeURI decodeURIComponent encodeURI encodeURIComponent escape
  unescape isFinite isNaN Buffer atob btoa Blob ByteLengthQueuingStrategy CountQueuingStrategy ReadableStream
  ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader
  ReadableByteStreamController TransformStream TransformStreamDefaultController WritableStream WritableStreamDefaultController
  WritableStreamDefaultWriter TextDecoder TextDecoderStream TextEncoder TextEncoderStream URL URLSearchParams AbortController Event
  EventTarget CustomEvent MessageEvent CloseEvent DOMException FormData Headers Request Response queueMicrotask
  CryptoKey Crypto SubtleCrypto Performance Navigator Storage URLPattern ErrorEvent QuotaExceededError Float16Array SuppressedError
  DisposableStack AsyncDisposableStack AbortSignal File`.split(/\s+/);

/** Globals that Node defines as accessors. */
const ACCESSOR_GLOBALS = ['process', 'Buffer', 'performance', 'localStorage', 'sessionStorage'];

/**
 * A global's name and value, with a property descriptor like Node's. The descriptor is null if each start of
 * a program needs its own.
 */
interface GlobalProperty {
  readonly name: string;
  readonly value: unknown;
  readonly descriptor: PropertyDescriptor | null;
}

/** A cache of the global properties, in Node's order. They never change, and programs start often. */
let globalProperties: readonly GlobalProperty[] | undefined;

function describeGlobals(own: readonly string[]): readonly GlobalProperty[] {
  const shared: Record<string, unknown> = {};
  for (const name of SHARED) if (name in globalThis) shared[name] = Reflect.get(globalThis, name);
  const values: Record<string, unknown> = { ...shared, ...GLOBALS };
  return [...new Set([...Object.getOwnPropertyNames(globalThis), ...Object.keys(values), ...own])]
    .filter((name) => name in globalThis && (name in values || own.includes(name)))
    .map((name) => {
      const value = values[name];
      const hasOwn = own.includes(name) || ACCESSOR_GLOBALS.includes(name);
      return { name, value, descriptor: hasOwn ? null : descriptorLike(globalThis, name, value) };
    });
}

/** Built-in objects that no global names directly, and that polyfills change. */
function nestedBuiltins(): readonly unknown[] {
  const iterator: unknown = Object.getPrototypeOf([].values());
  const generator = Object.getPrototypeOf(function* () {}) as object;
  const asyncGenerator = Object.getPrototypeOf(async function* () {}) as object;
  const generated = [generator, asyncGenerator].map((each): unknown => Reflect.get(each, 'prototype'));
  const { DateTimeFormat, NumberFormat } = Intl;
  const iterators = [iterator, ...generated].flatMap((each): unknown[] => [
    each,
    Object.getPrototypeOf(each),
  ]);
  return [...iterators, DateTimeFormat, NumberFormat, webCrypto.subtle];
}

/**
 * Creates the `globalThis` for one start of a program. `changed` is called when the program reassigns a
 * global.
 */
export function globalObject(process: unknown, console: object, changed: (name: string) => void): object {
  const global = {};
  // Programs replace `Math.random`, and `reflect-metadata` adds to `Reflect`.
  const own: Record<string, unknown> = {
    ...webClients.get(),
    ...('sessionStorage' in globalThis && { sessionStorage: createSessionStorage() }),
    process,
    console,
    globalThis: global,
    global,
    Math: Object.create(Math, Object.getOwnPropertyDescriptors(SimulatedMath)),
    JSON: Object.create(Object.prototype, Object.getOwnPropertyDescriptors(JSON)),
    Reflect: Object.create(Object.prototype, Object.getOwnPropertyDescriptors(Reflect)),
  };
  if (globalProperties === undefined) {
    globalProperties = describeGlobals(Object.keys(own));
    watchInEveryRun([
      ...globalProperties.flatMap(({ name, value }) => (name in own ? [] : [value])),
      ...nestedBuiltins(),
    ]);
  }
  for (const { name, value, descriptor } of globalProperties)
    Object.defineProperty(
      global,
      name,
      descriptor ??
        descriptorLike(globalThis, name, name in own ? own[name] : value, ACCESSOR_GLOBALS.includes(name)),
    );
  Object.defineProperty(global, Symbol.toStringTag, { value: 'global', configurable: true });
  return withFreeNames(
    withApiGuards('globalThis', global),
    changed,
    () => currentProgramOrNull()?.global ?? {},
  );
}
