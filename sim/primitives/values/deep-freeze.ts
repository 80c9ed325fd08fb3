import { isMap, isSet } from './any-realm.ts';

/**
 * Deeply freezes values, so that writing to them throws. Objects that it has already frozen are skipped, so a
 * state that shares most of its structure with the previous one is cheap.
 *
 * Maps, Sets and dates are made immutable too. Typed arrays and buffers cannot be frozen, so `compareBytes` compares
 * them afterwards. Value objects with `equals` and `hashCode`, such as those of Immutable.js, are skipped: they are immutable, but may cache
 * computed results.
 */
export class DeepFreeze {
  private readonly frozen = new WeakSet<object>();
  /** A copy of the bytes of each typed array, from when it was frozen, and its owner at that time. */
  private readonly copies = new WeakMap<object, { readonly bytes: Uint8Array; readonly owner: string }>();
  /** The items of the last long array that began with an object, by that object. */
  private readonly lists = new Map<unknown, readonly unknown[]>();
  private hasViews = false;

  of<V>(value: V, owner = ''): V {
    if (!isObject(value) || this.frozen.has(value)) return value;
    const pending: object[] = [value];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      if (this.frozen.has(next)) continue;
      this.frozen.add(next);
      if (ArrayBuffer.isView(next)) {
        this.copies.set(next, { bytes: bytesOf(next).slice(), owner });
        this.hasViews = true;
      }
      if (ArrayBuffer.isView(next) || isValueObject(next)) continue;
      if (Array.isArray(next)) {
        this.freezeList(next, pending);
        continue;
      }
      for (const part of partsOf(next)) if (isObject(part)) pending.push(part);
      if (isMap(next) || isSet(next)) disableMutators(next);
      else if (Object.prototype.toString.call(next) === '[object Date]')
        disableMethods(next, 'Date', DATE_SETTERS);
      Object.freeze(next);
    }
    return value;
  }

  /** A log is saved again with each new entry. Comparing it with its last version is much faster than a lookup of each item. */
  private freezeList(list: readonly unknown[], pending: object[]): void {
    const items = Array.from(list);
    const last = this.lists.get(items[0]) ?? [];
    for (let at = 0; at < items.length; at += 1) {
      const item = items[at];
      if (isObject(item) && item !== last[at]) pending.push(item);
    }
    if (items.length >= LONG_LIST && isObject(items[0])) this.lists.set(items[0], items);
    Object.freeze(list);
  }

  /** Compares the typed arrays in a frozen value with their copies. */
  compareBytes(value: object): ByteComparison {
    const parts = new Set(this.hasViews ? [value] : []);
    let bytes = 0;
    for (const next of parts) {
      const copy = this.copies.get(next);
      if (copy !== undefined) {
        bytes += copy.bytes.length;
        if (!isSame(copy.bytes, bytesOf(next as ArrayBufferView)))
          return { changedFrom: copy.owner, cost: 0 };
      } else if (!ArrayBuffer.isView(next) && !isValueObject(next))
        for (const part of partsOf(next)) if (isObject(part)) parts.add(part);
    }
    return { changedFrom: null, cost: parts.size + bytes / BYTES_PER_OBJECT };
  }
}

/** The result of {@link DeepFreeze.compareBytes}. */
export interface ByteComparison {
  /** The first owner of a typed array that has changed, or null if none has. */
  readonly changedFrom: string | null;
  /** The work that the comparison has taken, in objects. */
  readonly cost: number;
}

const LONG_LIST = 8;

/** Comparing this many bytes takes about as long as visiting one object. */
const BYTES_PER_OBJECT = 128;

function isSame(before: Uint8Array, now: Uint8Array): boolean {
  for (let at = 0; at < before.length; at += 1) if (before[at] !== now[at]) return false;
  return true;
}

/** Whether an error was caused by a write to a frozen value. */
export function isFrozenWrite(error: unknown): error is TypeError {
  return (
    error instanceof TypeError &&
    /^Cannot (assign to read only|add|delete|define|redefine) property|^Cannot change a (Map|Set|Date)/.test(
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
  if (isMap(value)) return [...value.keys(), ...value.values()];
  if (isSet(value) || Array.isArray(value)) return value as Iterable<unknown>;
  return Object.values(value) as unknown[];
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
