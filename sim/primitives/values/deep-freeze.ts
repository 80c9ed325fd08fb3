import { isMap, isSet } from './any-realm.ts';

/**
 * Deeply freezes values, so that writing to them throws. Objects that it has already frozen are skipped, so a
 * state that shares most of its structure with the previous one is cheap.
 *
 * Maps, Sets and dates are made immutable too. Typed arrays and buffers cannot be frozen, so `expectSameBytes` compares
 * them afterwards. Value objects with `equals` and `hashCode`, such as those of Immutable.js, are skipped: they are immutable, but may cache
 * computed results.
 */
export class DeepFreeze {
  private readonly frozen = new WeakSet<object>();
  /** A copy of the bytes of each typed array, from when it was frozen. */
  private readonly bytes = new WeakMap<ArrayBufferView, Uint8Array>();
  private hasViews = false;

  of<V>(value: V): V {
    if (!isObject(value) || this.frozen.has(value)) return value;
    const pending: object[] = [value];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      if (this.frozen.has(next)) continue;
      this.frozen.add(next);
      if (ArrayBuffer.isView(next)) {
        this.bytes.set(next, bytesOf(next).slice());
        this.hasViews = true;
      }
      if (ArrayBuffer.isView(next) || isValueObject(next)) continue;
      for (const part of partsOf(next)) if (isObject(part)) pending.push(part);
      if (isMap(next) || isSet(next)) disableMutators(next);
      else if (Object.prototype.toString.call(next) === '[object Date]')
        disableMethods(next, 'Date', DATE_SETTERS);
      Object.freeze(next);
    }
    return value;
  }

  /** @throws {TypeError} if a typed array in a frozen value has changed */
  expectSameBytes(value: unknown): void {
    if (!this.hasViews) return;
    for (const view of this.viewsIn(value)) {
      const [before, now] = [this.bytes.get(view), bytesOf(view)];
      if (before?.some((byte, at) => byte !== now[at]) === true)
        throw new TypeError('Cannot change a typed array that is in use');
    }
  }

  private viewsIn(value: unknown): readonly ArrayBufferView[] {
    if (!isObject(value)) return [];
    const found: ArrayBufferView[] = [];
    const parts = new Set([value]);
    for (const next of parts) {
      if (ArrayBuffer.isView(next)) found.push(next);
      else if (!isValueObject(next)) for (const part of partsOf(next)) if (isObject(part)) parts.add(part);
    }
    return found;
  }
}

/** Whether an error was caused by a write to a frozen value. */
export function isFrozenWrite(error: unknown): error is TypeError {
  return (
    error instanceof TypeError &&
    /^Cannot (assign to read only|add|delete|define|redefine) property|^Cannot change a (Map|Set|Date|typed array)/.test(
      error.message,
    )
  );
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function isValueObject(value: object): boolean {
  return 'equals' in value && 'hashCode' in value && typeof value.hashCode === 'function';
}

function partsOf(value: object): Iterable<unknown> {
  if (isMap(value)) return [...value].flat();
  if (isSet(value) || Array.isArray(value)) return value as Iterable<unknown>;
  return Object.keys(value)
    .sort()
    .map((key): unknown => Reflect.get(value, key));
}

/**
 * Makes the mutating methods of a Map or Set throw, because `Object.freeze` does not protect their entries.
 */
export function disableMutators(collection: Map<unknown, unknown> | Set<unknown>): void {
  disableMethods(collection, isMap(collection) ? 'Map' : 'Set', ['set', 'add', 'delete', 'clear']);
}

const DATE_SETTERS = [
  'Time',
  'FullYear',
  'Month',
  'Date',
  'Hours',
  'Minutes',
  'Seconds',
  'Milliseconds',
].flatMap((unit) => [`set${unit}`, `setUTC${unit}`]);

function disableMethods(object: object, name: string, methods: readonly string[]): void {
  const refuse = (): never => {
    throw new TypeError(`Cannot change a ${name} that is in use`);
  };
  for (const key of methods) {
    if (key in object && !Object.hasOwn(object, key) && Object.isExtensible(object))
      Object.defineProperty(object, key, { value: refuse });
  }
}

function bytesOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength);
}
