import { isPlainObject } from './any-realm.ts';

/** The path of a part of a state: object keys and list indexes. */
export type StatePath = readonly string[];

/** The maximum number of reduced states that are tried for one violation. */
const MAX_TRIED = 2_000;

/**
 * Returns the paths of a minimal set of state parts on which a condition depends, such as the two positions
 * of a duplicate key in a list. `stillHolds` evaluates the condition for a reduced state.
 */
export function neededParts(state: unknown, stillHolds: (state: unknown) => boolean): readonly StatePath[] {
  let left = MAX_TRIED;
  const isEnough = (tried: unknown): boolean => {
    left -= 1;
    return left >= 0 && stillHolds(tried);
  };
  return partsWithin(state, [], isEnough);
}

function partsWithin(
  value: unknown,
  path: StatePath,
  isEnough: (value: unknown) => boolean,
): readonly StatePath[] {
  const parts = partsOf(value);
  if (parts.length === 0) return [path];
  const needed = minimalSublist(parts, (some) => isEnough(rebuild(value, some)));
  return needed.flatMap(([key, part], at) =>
    partsWithin(part, [...path, key], (other) => {
      const changed = needed.map((each, position) => (position === at ? ([key, other] as const) : each));
      return isEnough(rebuild(value, changed));
    }),
  );
}

/** Returns a small sublist of the items, in their order, for which `isEnough` holds. */
export function minimalSublist<T>(
  items: readonly T[],
  isEnough: (items: readonly T[]) => boolean,
): readonly T[] {
  let needed = items;
  for (let size = needed.length; size >= 1; size = Math.floor(size / 2)) {
    for (let at = 0; at < needed.length;) {
      const fewer = [...needed.slice(0, at), ...needed.slice(at + size)];
      if (isEnough(fewer)) needed = fewer;
      else at += size;
    }
  }
  return needed;
}

type Part = readonly [key: string, value: unknown];

/** Returns the items of a list or the fields of a plain object, and an empty list for any other value. */
function partsOf(value: unknown): readonly Part[] {
  if (typeof value !== 'object' || value === null) return [];
  if (!Array.isArray(value) && !isPlainObject(value)) return [];
  return Object.entries(value).sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1));
}

function rebuild(value: unknown, parts: readonly Part[]): unknown {
  return Array.isArray(value) ? parts.map(([, part]) => part) : Object.fromEntries(parts);
}

/** Returns the value at a path, or undefined if there is none. */
export function partAt(value: unknown, path: StatePath): unknown {
  let part = value;
  for (const key of path) {
    if (typeof part !== 'object' || part === null) return undefined;
    part = Reflect.get(part, key);
  }
  return part;
}
