import { isPlainObject } from './any-realm.ts';

/** Where a part of a state is: the keys of objects, and positions in lists. */
export type StatePath = readonly string[];

/** Most states that are tried for one violation. */
const MAX_TRIED = 2_000;

/**
 * The parts of a state that something depends on, as paths: of a list that has a key twice, these two places. `isSo`: whether it is
 * still so with another state in its place.
 */
export function neededParts(state: unknown, isSo: (state: unknown) => boolean): readonly StatePath[] {
  let left = MAX_TRIED;
  const isEnough = (tried: unknown): boolean => {
    left -= 1;
    return left >= 0 && isSo(tried);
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
  const needed = fewest(parts, (some) => isEnough(madeFrom(value, some)));
  return needed.flatMap(([key, part], at) =>
    partsWithin(part, [...path, key], (other) => {
      const changed = needed.map((each, position) => (position === at ? ([key, other] as const) : each));
      return isEnough(madeFrom(value, changed));
    }),
  );
}

/** As few of the items, in their order, as are enough. */
export function fewest<T>(items: readonly T[], isEnough: (items: readonly T[]) => boolean): readonly T[] {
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

/** The items of a list or the fields of a plain object; none for anything else. */
function partsOf(value: unknown): readonly Part[] {
  if (typeof value !== 'object' || value === null) return [];
  if (!Array.isArray(value) && !isPlainObject(value)) return [];
  return Object.entries(value).sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1));
}

function madeFrom(value: unknown, parts: readonly Part[]): unknown {
  return Array.isArray(value) ? parts.map(([, part]) => part) : Object.fromEntries(parts);
}

/** What is at a path; undefined: nothing. */
export function partAt(value: unknown, path: StatePath): unknown {
  let part = value;
  for (const key of path) {
    if (typeof part !== 'object' || part === null) return undefined;
    part = Reflect.get(part, key);
  }
  return part;
}
