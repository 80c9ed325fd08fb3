import { listOf } from '../../../sim/format/yaml/list-schema.ts';
import { text } from '../../../sim/format/yaml/scalars.ts';
import { UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import { SUBJECTS, TIERS } from '../../properties/declaration.ts';
import { TIER_SUCCESSORS } from '../../properties/former-ids.ts';
import {
  NOT,
  currentId,
  isExclusion,
  nameIn,
  selectedBy,
} from '../../../sim/checks/property/property-selection.ts';

/** The names that stand for several properties in a scenario's `exercise`. */
export const GROUPS: readonly string[] = [...TIERS, ...SUBJECTS];

function isGroup(name: string): boolean {
  return GROUPS.includes(currentId(name, TIER_SUCCESSORS));
}

const itemText = text('the id of a property, or a group', `(${NOT})?[a-z][a-z0-9-]*`, 100);

const item: Schema<string> = {
  ...itemText,
  read(node, location) {
    const read = itemText.read(node, location);
    if (read !== UNREADABLE && !isGroup(nameIn(read))) location.addReference('property', nameIn(read), node);
    return read;
  },
};

/** The schema of a scenario's `exercise`. */
export const exerciseSchema = listOf(item, 'ids of properties, or groups', { distinct: true });

/** A property, with the groups that it is in. */
interface GroupedProperty {
  readonly id: string;
  readonly groups: readonly (string | undefined)[];
}

/**
 * Returns the ids of the properties that the items of `exercise` require. A group stands for its members among
 * `checked`, unless a user's property has its name.
 */
export function requiredBy(items: readonly string[], checked: readonly GroupedProperty[]): readonly string[] {
  const idsOf = (name: string): readonly string[] =>
    GROUPS.includes(name) && !checked.some(({ id }) => id === name)
      ? checked.filter(({ groups }) => groups.includes(name)).map(({ id }) => id)
      : [name];
  return selectedBy(items, idsOf);
}

/** Returns whether an item of `exercise` names a single property that is required. */
export function isRequiredId(each: string): boolean {
  return !isExclusion(each) && !isGroup(each);
}
