import buffer from 'node:buffer';
import { generateKeyPairSync } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { createHistogram } from 'node:perf_hooks';
import type { RecordableHistogram } from 'node:perf_hooks';
import { inspect } from 'node:util';
import type { InspectOptions } from 'node:util';
import { exportPrivateKey } from '../../node/crypto/exported-keys.ts';
import type { Encoding } from '../../node/crypto/exported-keys.ts';
import { elapsed } from '../../node/diagnostics/event-loop-load.ts';
import { timeoutSignal } from '../../node/http/fetch.ts';
import { isRunning, program } from '../current.ts';

/*
 * Some of the classes that programs share with Node read the real clock or random generator. A replacement of the global
 * would miss the instances that Node creates, and the `constructor` of any instance. So the classes themselves are
 * patched, and behave as before outside a program's step.
 */

type Method = (...given: unknown[]) => unknown;

let isPatched = false;

/** Patches those classes, once. Call it before a program starts, because the isolation would undo it. */
export function patchSharedClasses(): void {
  if (isPatched) return;
  isPatched = true;
  patchFile();
  patchEvent();
  patch(AbortSignal, 'timeout', (_class, [delay]) => timeoutSignal(delay as number));
  patchHistogram();
  const { privateKey } = generateKeyPairSync('ed25519');
  patch(Object.getPrototypeOf(privateKey) as KeyObject, 'export', (key, [encoding], real) =>
    exportPrivateKey((each) => real.call(key, each) as Buffer | string, encoding as Encoding),
  );
}

/** Replaces a method or a getter within the steps of programs. */
function patch<T extends object>(
  owner: T,
  key: PropertyKey,
  simulated: (self: T, given: unknown[], real: Method) => unknown,
): void {
  const property = Reflect.getOwnPropertyDescriptor(owner, key) ?? {};
  const part = 'value' in property ? 'value' : 'get';
  const patched = new Proxy(Reflect.get(property, part) as Method, {
    apply: (real, self: T, given: unknown[]) =>
      isRunning() ? simulated(self, given, real) : Reflect.apply(real, self, given),
  });
  Object.defineProperty(owner, key, { [part]: patched });
}

/** Takes the default `lastModified` of a file from the program's clock. Node's `FormData` uses the global class. */
function patchFile(): void {
  const patched = new Proxy(File, {
    construct(real, given: unknown[], type) {
      const [parts, name, options] = given as [unknown, unknown, { readonly lastModified?: unknown } | null];
      const isValid = given.length >= 2 && typeof (options ?? {}) === 'object';
      if (!isRunning() || !isValid) return Reflect.construct(real, given, type) as object;
      const { lastModified: value = Math.floor(program().kernel.readMilliseconds()) } = options ?? {};
      const dated = Object.create(options ?? null, { lastModified: { value } }) as object;
      return Reflect.construct(real, [parts, name, dated], type) as object;
    },
  });
  Reflect.set(File.prototype, 'constructor', patched);
  for (const owner of [globalThis, buffer]) Reflect.set(owner, 'File', patched);
}

/** Gives an event the simulated time at which its `timeStamp` is first read. */
function patchEvent(): void {
  const times = new WeakMap<Event, number>();
  patch(Event.prototype, 'timeStamp', (event, _given, real) => {
    // Node throws for a wrong `this`.
    real.call(event);
    return times.getOrInsertComputed(event, elapsed);
  });
  patch(Event.prototype, inspect.custom, (event, given, real) => {
    const [depth, options] = given as [number, InspectOptions];
    if (depth < 0) return real.apply(event, given);
    const { type, defaultPrevented, cancelable, timeStamp } = event;
    const fields = inspect({ type, defaultPrevented, cancelable, timeStamp }, { ...options, depth: 0 });
    return `${event.constructor.name} ${fields}`;
  });
}

function patchHistogram(): void {
  const times = new WeakMap<RecordableHistogram, number>();
  patch(Object.getPrototypeOf(createHistogram()) as RecordableHistogram, 'recordDelta', (histogram) => {
    const [last, now] = [times.get(histogram), program().kernel.read()];
    // A histogram holds only positive values.
    if (last !== undefined) histogram.record(Math.max(1, Math.round((now - last) * 1000)));
    times.set(histogram, now);
  });
}
