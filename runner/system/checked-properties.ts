import { BUILT_IN, REQUESTS_DELIVERED, isObjective } from '../../sim/index.ts';
import type { AnyForm, CommonScenario, PropertyInfo } from '../../sim/index.ts';
import { selectProperties } from '../../sim/checks/property/headline.ts';
import {
  isExclusion,
  nameIn,
  selectedBy,
  withCurrentIds,
} from '../../sim/checks/property/property-selection.ts';

/** The group of `--properties` that has those which the scenario names, and all that need not be named. */
export const ALL_PROPERTIES = 'all';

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
  return ids === null ? all.filter(isUsual) : selectProperties(all, [...ids, ...always]);
}

/** Returns whether a property is checked without being named by its id. */
function isUsual({ onlyIfNamed }: PropertyInfo): boolean {
  return onlyIfNamed !== true;
}

/** What the items of `--properties` mean for a scenario. */
interface PropertyChoice {
  /** The names that are no group, and so must be ids. */
  readonly names: readonly string[];
  /** The ids that are named one by one, which the runs must exercise. */
  readonly required: readonly string[];
  /** The ids to check. */
  readonly ids: readonly string[];
  /** Whether there is a group or an exclusion. Such a list only filters: the scenario and its objectives stay. */
  readonly isFilter: boolean;
}

/** Expands the groups and exclusions of `--properties`. Exclusions alone start from the properties of the scenario. */
export function propertyChoice(
  given: readonly string[],
  scenario: CommonScenario,
  form: AnyForm,
): PropertyChoice {
  const all = form.propertiesOf(scenario);
  const successors = [...all, ...(form.groupSuccessors ?? [])];
  const items = withCurrentIds(given, successors);
  const ids = all.map(({ id }) => id);
  const implied = all.filter(isUsual);
  const { properties = 'all' } = scenario;
  const usual = properties === 'all' ? implied.map(({ id }) => id) : properties;
  const membersOf = (name: string): readonly string[] => {
    if (ids.includes(name)) return [];
    if (name === ALL_PROPERTIES) return [...new Set([...implied.map(({ id }) => id), ...usual])];
    return implied.filter((info) => form.groupsOf?.(info).includes(name)).map(({ id }) => id);
  };
  const isGroup = (name: string): boolean => membersOf(name).length > 0;
  const required = items.filter((item) => !isExclusion(item) && !isGroup(item));
  const isFilter = required.length < items.length;
  const kept = items.every(isExclusion) ? usual : all.filter(isObjective).map(({ id }) => id);
  return {
    names: withCurrentIds(items.map(nameIn), successors).filter((name) => !isGroup(name)),
    required,
    ids: isFilter
      ? selectedBy([...kept, ...items], (name) => (isGroup(name) ? membersOf(name) : [name]))
      : items,
    isFilter,
  };
}
