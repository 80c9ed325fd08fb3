import { BUILT_IN, REQUESTS_DELIVERED } from '../../sim/index.ts';
import type { PropertyInfo } from '../../sim/index.ts';
import { selectProperties } from '../../sim/property/headline.ts';

/** Returns the ids of the properties to check, or null for all. `requests-delivered` is always included. */
export function selectedOf(
  all: readonly PropertyInfo[],
  ids: 'all' | readonly string[],
): readonly string[] | null {
  if (ids === 'all') return null;
  return [...ids, ...all.flatMap(({ id }) => (id === REQUESTS_DELIVERED && !ids.includes(id) ? [id] : []))];
}

/** Returns the properties with these ids and the built-in ones, or all properties if `ids` is null. */
export function checkedOf(
  all: readonly PropertyInfo[],
  ids: readonly string[] | null,
): readonly PropertyInfo[] {
  const always = BUILT_IN.map(({ id }) => id);
  return ids === null ? all : selectProperties(all, [...ids, ...always]);
}
