import { isMap, isSet } from './any-realm.ts';

/**
 * Deeply freezes values, so that writing to them throws. Objects that it has already frozen are skipped, so a
 * state that shares most of its structure with the previous one is cheap.
 *
 * Maps and Sets are made immutable too. Typed arrays, buffers and dates cannot be frozen. Value objects with
 * `equals` and `hashCode`, such as those of Immutable.js, are skipped: they are immutable, but may cache
 * computed results.
 */
export class DeepFreeze {
  private readonly frozen = new WeakSet<object>();

  of<V>(value: V): V {
    if (!isObject(value) || this.frozen.has(value)) return value;
    const pending: object[] = [value];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      if (this.frozen.has(next)) continue;
      this.frozen.add(next);
      if (ArrayBuffer.isView(next) || isValueObject(next)) continue;
      for (const part of partsOf(next)) if (isObject(part)) pending.push(part);
      if (isMap(next) || isSet(next)) disableMutators(next);
      Object.freeze(next);
    }
    return value;
  }
}

/** Whether an error was caused by a write to a frozen value. */
export function isFrozenWrite(error: unknown): error is TypeError {
  return (
    error instanceof TypeError &&
    /^Cannot (assign to read only|add|delete|define|redefine) property|^Cannot change a (Map|Set)/.test(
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
  const name = isMap(collection) ? 'Map' : 'Set';
  const refuse = (): never => {
    throw new TypeError(`Cannot change a ${name} that is in use`);
  };
  for (const key of ['set', 'add', 'delete', 'clear']) {
    if (key in collection && !Object.hasOwn(collection, key) && Object.isExtensible(collection))
      Object.defineProperty(collection, key, { value: refuse });
  }
}
