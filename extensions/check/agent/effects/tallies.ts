/** Records are looked for this deep in the values of a map. */
const MAX_DEPTH = 3;
/** Only this many records are saved before each request's experiments. */
const MAX_RECORDS = 10_000;

/** Whether a value is an array or an object literal, in whichever realm. */
export function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
}

function hasGrown(before: unknown, after: unknown): boolean {
  if (typeof before === 'number' && typeof after === 'number') return after > before;
  return typeof before === 'string' && typeof after === 'string' && after.startsWith(before);
}

/**
 * Saves the records in the values of some maps, such as the total that each customer is to be billed. Returns a function
 * that takes back what has been added to their numbers and strings. Any other change stays, because it may be the end of
 * a job of the tests.
 */
export function saveTallies(maps: readonly ReadonlyMap<unknown, unknown>[]): () => void {
  const saved = new Map<object, readonly (readonly [string, unknown])[]>();
  const save = (value: unknown, depth: number): void => {
    if (depth > MAX_DEPTH || saved.size >= MAX_RECORDS || !isPlain(value) || saved.has(value)) return;
    const fields = Object.entries(Object.getOwnPropertyDescriptors(value)).flatMap(([name, field]) =>
      field.enumerable === true && field.writable === true ? [[name, field.value] as const] : [],
    );
    saved.set(value, fields);
    for (const [, inner] of fields) save(inner, depth + 1);
  };
  for (const map of maps) for (const value of map.values()) save(value, 1);
  return () => {
    for (const [record, fields] of saved)
      for (const [name, before] of fields)
        if (hasGrown(before, Reflect.get(record, name))) Reflect.set(record, name, before);
  };
}
