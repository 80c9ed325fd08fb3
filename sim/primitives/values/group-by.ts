/** Groups items by a key, in the order of each key's first item. No group is empty. */
export function groupBy<T>(all: readonly T[], keyOf: (each: T) => string): (readonly [T, ...T[]])[] {
  return [...Map.groupBy(all, (each) => keyOf(each)).values()] as [T, ...T[]][];
}

/** Combines the items of each key into one, in the same order. */
export function mergeBy<T>(all: readonly T[], keyOf: (each: T) => string, combine: (a: T, b: T) => T): T[] {
  return groupBy(all, keyOf).map((group) => group.reduce((a, b) => combine(a, b)));
}

/** Combines two values, of which either may be absent. */
export function mergeOptional<T>(
  a: T | undefined,
  b: T | undefined,
  combine: (a: T, b: T) => T,
): T | undefined {
  return a === undefined || b === undefined ? (a ?? b) : combine(a, b);
}
