/** New values by path, such as `{ 'durable.log.entries.0.term': 2 }`. */
export type Patch = Readonly<Record<string, unknown>>;

/** Returns a value with the patches applied in order. Unchanged parts keep their identity, and missing parents are created. */
export function patched<T>(value: T, ...patches: readonly Patch[]): T {
  let result: unknown = value;
  for (const [path, part] of patches.flatMap((patch) => Object.entries(patch)))
    result = withPart(result, path.split('.'), part);
  return result as T;
}

function withPart(whole: unknown, [key, ...rest]: readonly string[], part: unknown): unknown {
  if (key === undefined) return part;
  const copy: object = Object.assign(Array.isArray(whole) ? [] : {}, whole);
  return Object.assign(copy, { [key]: withPart(Reflect.get(copy, key), rest, part) });
}
