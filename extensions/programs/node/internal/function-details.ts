import { acceptingNew } from './factory-functions.ts';

/**
 * The original `Reflect.defineProperty`. It bypasses the tracking in `isolation/`, which must not undo these
 * changes as if a program had made them.
 */
const { defineProperty } = Reflect;

/**
 * The simulated functions that have already been given the `name` and `length` of Node's originals. Most are
 * shared by all programs, so this is done only once.
 */
const processed = new WeakSet<object>();

/**
 * Copies `name`, `length` and enumerability from Node's functions, classes and methods to those of a simulated
 * module, because libraries that wrap functions read them. Node's own objects are not changed.
 */
export function withDetailsOf<M>(own: unknown, simulated: M): M {
  if (!isObject(own) || !isObject(simulated) || (own as unknown) === simulated) return simulated;
  if ('promises' in simulated) withDetailsOf(Reflect.get(own, 'promises'), simulated.promises);
  for (const key of Reflect.ownKeys(simulated)) {
    const real = valueOf(own, key);
    const replacement = acceptingNew(key, real, valueOf(simulated, key));
    const isConfigurable = Reflect.getOwnPropertyDescriptor(simulated, key)?.configurable === true;
    if (replacement !== undefined && isConfigurable && key in own)
      defineProperty(simulated, key, descriptorLike(own, key, replacement));
    if (typeof real !== 'function' || typeof replacement !== 'function') continue;
    if (real === replacement || processed.has(replacement)) continue;
    processed.add(replacement);
    copyNameAndLength(replacement, real);
    const prototype = valueOf(replacement, 'prototype');
    if (isObject(real.prototype) && isObject(prototype)) copyMethodDetails(prototype, real.prototype);
  }
  return simulated;
}

/**
 * Builds a property descriptor for `value` that matches Node's own property, which may be an accessor or
 * non-enumerable. With `isReplaceable`, a getter with a setter stays an accessor; otherwise it becomes a data
 * property, as Node's lazy properties do when they are first read.
 */
export function descriptorLike(
  own: object,
  key: PropertyKey,
  value: unknown,
  isReplaceable = false,
): PropertyDescriptor {
  const descriptor = Reflect.getOwnPropertyDescriptor(own, key);
  const { enumerable = false, configurable = true } = descriptor ?? {};
  const isAccessor = descriptor?.get !== undefined && (descriptor.set === undefined || isReplaceable);
  if (!isAccessor) return { value, writable: descriptor?.writable ?? true, enumerable, configurable };
  let current = value;
  const get = Object.defineProperty(() => current, 'name', { value: descriptor.get?.name });
  if (descriptor.set === undefined) return { get, enumerable, configurable };
  const set = (next: unknown): void => {
    current = next;
  };
  return { get, set, enumerable, configurable };
}

function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

/** An own property's value, without invoking a getter. */
function valueOf(owner: object, key: PropertyKey): unknown {
  return Reflect.getOwnPropertyDescriptor(owner, key)?.value;
}

function copyNameAndLength(replacement: object, real: object): void {
  for (const key of ['name', 'length']) {
    const value = valueOf(real, key);
    // Keeps the name where Node's function is anonymous: stack traces use it, and Node's show an inferred one.
    if (value !== '') defineProperty(replacement, key, { value, configurable: true });
  }
}

function copyMethodDetails(replacement: object, real: object): void {
  for (const key of Reflect.ownKeys(replacement)) {
    const property = Reflect.getOwnPropertyDescriptor(real, key);
    if (property === undefined || key === 'constructor') continue;
    const [method, own] = [valueOf(replacement, key), property.value as unknown];
    if (method === own) continue;
    defineProperty(replacement, key, { enumerable: property.enumerable === true });
    // A method that is also an export, such as `net.connect`, keeps the export's name.
    if (typeof method === 'function' && typeof own === 'function' && !processed.has(method))
      copyNameAndLength(method, own);
  }
}
