import { isMap, isSet } from './any-realm.ts';

/**
 * Freezes values with all that they hold, so that writing to them throws. What it has frozen before is left out: a state
 * that shares most of its structure with the one before costs little.
 *
 * Maps and Sets refuse to be changed, too. Typed arrays, buffers and dates cannot be frozen. Value objects, which have
 * `equals` and `hashCode` as those of Immutable.js, never change, but may remember what they have computed.
 */
export class DeepFreeze {
  private readonly frozen = new WeakSet<object>();

  of<V>(value: V): V {
    if (!isObject(value) || this.frozen.has(value)) return value;
    const left: object[] = [value];
    for (let next = left.pop(); next !== undefined; next = left.pop()) {
      if (this.frozen.has(next)) continue;
      this.frozen.add(next);
      if (ArrayBuffer.isView(next) || isValueObject(next)) continue;
      for (const part of partsOf(next)) if (isObject(part)) left.push(part);
      if (isMap(next) || isSet(next)) refuseChanges(next);
      Object.freeze(next);
    }
    return value;
  }
}

/** Whether an error is that of a write to something frozen. */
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

/** Object.freeze leaves the entries of a collection as they are. */
export function refuseChanges(collection: Map<unknown, unknown> | Set<unknown>): void {
  const name = isMap(collection) ? 'Map' : 'Set';
  const refuse = (): never => {
    throw new TypeError(`Cannot change a ${name} that is in use`);
  };
  for (const key of ['set', 'add', 'delete', 'clear']) {
    if (key in collection && !Object.hasOwn(collection, key) && Object.isExtensible(collection))
      Object.defineProperty(collection, key, { value: refuse });
  }
}
