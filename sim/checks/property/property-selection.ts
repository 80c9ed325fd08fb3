/** The prefix of an item that takes a property or a group out of a list. */
export const NOT = 'not ';

/** Returns the ids that a list of properties, groups and exclusions selects. `idsOf` expands the name in one item. */
export function selectedBy(
  items: readonly string[],
  idsOf: (name: string) => readonly string[],
): readonly string[] {
  const excluded = new Set(items.filter(isExclusion).map(nameIn).flatMap(idsOf));
  const included = new Set(items.filter((each) => !isExclusion(each)).flatMap(idsOf));
  return [...included].filter((id) => !excluded.has(id));
}

/** Whether an item begins with `not`. */
export function isExclusion(item: string): boolean {
  return item.startsWith(NOT);
}

/** The property or the group that an item names. */
export function nameIn(item: string): string {
  return isExclusion(item) ? item.slice(NOT.length) : item;
}
