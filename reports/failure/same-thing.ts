import type { Use } from './trace-fields.ts';

/** Whether two uses can be of the same thing. */
export function isSame(one: Use, other: Use): boolean {
  return one.owner === other.owner && canBeSame(one.what, other.what);
}

/**
 * Whether two names of what steps read and change can mean the same thing: files by their paths, say, or rows of a table by what is
 * known of them. `items where id = 'lamp'` can be among `items`, or `items where stock = 1`, but not `items where id = 'chair'`.
 */
export function canBeSame(one: string, other: string): boolean {
  if (one === other) return true;
  const [[name, known], [otherName, otherKnown]] = [thingOf(one), thingOf(other)];
  if (name !== otherName) return false;
  const fields = new Map(fieldsOf(known));
  return fieldsOf(otherKnown).every(([field, value]) => (fields.get(field) ?? value) === value);
}

function thingOf(name: string): readonly [name: string, known: string] {
  const at = name.indexOf(' where ');
  return at === -1 ? [name, ''] : [name.slice(0, at), name.slice(at)];
}

function fieldsOf(known: string): readonly (readonly [field: string, value: string])[] {
  return Array.from(known.matchAll(/(\w+) = ('(?:[^']|'')*'|\S+)/g), ([, field = '', value = '']) => [
    field,
    value,
  ]);
}
