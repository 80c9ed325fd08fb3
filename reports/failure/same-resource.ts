import type { ResourceUse } from './trace-fields.ts';

/** Whether two reads or writes can concern the same resource. */
export function isSameResource(one: ResourceUse, other: ResourceUse): boolean {
  return one.owner === other.owner && canOverlap(one.what, other.what);
}

/**
 * Whether two resource names can refer to the same resource, such as a file or the rows of a table. `items
 * where id = 'lamp'` can overlap `items` and `items where stock = 1`, but not `items where id = 'chair'`.
 */
export function canOverlap(one: string, other: string): boolean {
  if (one === other) return true;
  const [[name, known], [otherName, otherKnown]] = [parseResource(one), parseResource(other)];
  if (name !== otherName) return false;
  const fields = new Map(fieldsOf(known));
  return fieldsOf(otherKnown).every(([field, value]) => (fields.get(field) ?? value) === value);
}

function parseResource(name: string): readonly [name: string, known: string] {
  const at = name.indexOf(' where ');
  return at === -1 ? [name, ''] : [name.slice(0, at), name.slice(at)];
}

function fieldsOf(known: string): readonly (readonly [field: string, value: string])[] {
  return Array.from(known.matchAll(/(\w+) = ('(?:[^']|'')*'|\S+)/g), ([, field = '', value = '']) => [
    field,
    value,
  ]);
}
