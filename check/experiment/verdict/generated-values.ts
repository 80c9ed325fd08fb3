import type { TableChange } from '../state/stores.ts';

/** Stand for values that differ between two runs of the same experiment. */
export const GENERATED = '<generated>';
/** See {@link GENERATED}. */
export const TIME = '<time>';

const DATE_AND_TIME = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/;
const EPOCH = /^[12]\d{9}(?:\d{3})?(?:\.\d+)?$/;
const TIME_FIELD = /(?:at|on|time|timestamp|date|ts|expires?|exp|created|updated|modified|until)$/i;

type Replace = (leaf: unknown, path: string) => unknown;

/** Replaces the leaves and keys of a value, and sorts its keys. A place is `table.column.field`; the items of an array share one. */
function mapLeaves(value: unknown, path: string, replace: Replace): unknown {
  if (Array.isArray(value)) return value.map((item) => mapLeaves(item, `${path}[]`, replace));
  if (typeof value !== 'object' || value === null) return replace(value ?? null, path);
  const fields = Object.entries(value).map(([key, field]) => {
    // Only a key with a digit can be an id.
    const [name, inner] = /\d/.test(key) ? [replace(key, `${path}{}`), '*'] : [key, key];
    return JSON.stringify([name, mapLeaves(field, `${path}.${inner}`, replace)]);
  });
  return Object.fromEntries(fields.sort().map((field) => JSON.parse(field) as [string, unknown]));
}

function isTime(leaf: unknown, path: string): boolean {
  if (typeof leaf !== 'string' && typeof leaf !== 'number') return false;
  return DATE_AND_TIME.test(String(leaf)) || (EPOCH.test(String(leaf)) && TIME_FIELD.test(path));
}

/** The value with {@link TIME} for each time. */
export function withoutTimes(value: unknown, path: string): unknown {
  return mapLeaves(value, path, (leaf, at) => (isTime(leaf, at) ? TIME : leaf));
}

/** Learns which values a service generates, such as ids, tokens and salted hashes, from experiments that are run twice. */
export class GeneratedValues {
  /** The places in which two runs have differed. */
  private readonly generatedPaths = new Set<string>();
  /** The values, with their places, that both runs have had. A foreign key can be generated in one row and given in another. */
  private readonly stable = new Set<string>();

  learn(first: readonly TableChange[], second: readonly TableChange[]): void {
    const [one, other] = [leavesOf(first), leavesOf(second)];
    for (const [leaf, path] of [...one, ...other]) {
      if (one.has(leaf) && other.has(leaf)) this.stable.add(leaf);
      else this.generatedPaths.add(path);
    }
  }

  /** The value with {@link TIME} and {@link GENERATED} for what is so. */
  mask(value: unknown, path: string): unknown {
    return mapLeaves(value, path, (leaf, at) => {
      if (isTime(leaf, at)) return TIME;
      const isGenerated =
        leaf !== null &&
        typeof leaf !== 'boolean' &&
        this.generatedPaths.has(at) &&
        !this.stable.has(JSON.stringify([at, leaf]));
      return isGenerated ? GENERATED : leaf;
    });
  }
}

function leavesOf(changes: readonly TableChange[]): ReadonlyMap<string, string> {
  const leaves = new Map<string, string>();
  const add: Replace = (leaf, path) => {
    leaves.set(JSON.stringify([path, leaf]), path);
    return leaf;
  };
  for (const { table, added } of changes)
    for (const row of added)
      for (const [column, value] of Object.entries(row)) mapLeaves(value, `${table}.${column}`, add);
  return leaves;
}
