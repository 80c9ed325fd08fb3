/** Groups items by a key, in the order of each key's first item. No group is empty. */
export function groupBy<T>(all: readonly T[], keyOf: (each: T) => string): (readonly [T, ...T[]])[] {
  return [...Map.groupBy(all, (each) => keyOf(each)).values()] as [T, ...T[]][];
}
