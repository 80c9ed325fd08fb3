import type { PropertyInfo } from './property.ts';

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

/** The ids by which a property can be named. */
export type PropertyNames = Pick<PropertyInfo, 'id' | 'formerIds'>;

/** Returns the id of the property that has `name` among its former ids, or else `name` itself. */
export function currentId(name: string, properties: readonly PropertyNames[]): string {
  return properties.find(({ formerIds }) => formerIds?.includes(name) === true)?.id ?? name;
}

/**
 * Applies {@link currentId} to a list of properties and groups, and drops the items that then repeat. Exclusions stay as
 * they are, because the successor of a deleted property checks more than that did.
 */
export function withCurrentIds(
  items: readonly string[],
  properties: readonly PropertyNames[],
): readonly string[] {
  return [...new Set(items.map((item) => currentId(item, properties)))];
}
