/** Receives one read of a field: its path, its value, and the function that the reading code has called. */
export type ReadListener = (
  path: readonly string[],
  value: unknown,
  trap: (...args: never[]) => unknown,
) => void;

/**
 * Returns a view of a value that reports every read of a field, at any depth of plain objects and arrays. An object has
 * one view, so comparisons by identity within the value still hold. Writes do not reach the original.
 */
export function withWatchedReads<V>(root: V, onRead: ReadListener): V {
  const views = new Map<object, object>();
  function viewOf(value: unknown, path: readonly string[]): unknown {
    if (!isPlain(value)) return value;
    function get(target: object, key: string | symbol): unknown {
      const field: unknown = Reflect.get(target, key);
      if (typeof key === 'symbol' || !Object.hasOwn(target, key)) return field;
      const fieldPath = [...path, key];
      onRead(fieldPath, field, get);
      return viewOf(field, fieldPath);
    }
    // The target is a copy, because a proxy may not replace the fields of a frozen object.
    const view = views.get(value) ?? new Proxy(Array.isArray(value) ? value.slice() : { ...value }, { get });
    views.set(value, view).set(view, view);
    return view;
  }
  return viewOf(root, []) as V;
}

/** A node's state, and the paths of the scalar fields that some code has read of it. */
export interface ReadState {
  readonly state: unknown;
  readonly paths: readonly (readonly string[])[];
}

/** Returns the distinct paths of the scalar fields that `use` reads of a value, in the order of their first reads. */
export function scalarReads<V>(root: V, use: (watched: V) => unknown): ReadState['paths'] {
  const paths = new Map<string, readonly string[]>();
  use(
    withWatchedReads(root, (path, value) => {
      if (typeof value !== 'object' || value === null) paths.set(JSON.stringify(path), path);
    }),
  );
  return [...paths.values()];
}

/** Returns the field at a path, or undefined if the value has none. */
export function valueAt(root: unknown, path: readonly string[]): unknown {
  return path.reduce((value, key) => (Object(value) as Record<string, unknown>)[key], root);
}

/** Formats a path as code does: `jobs[2].owner`. */
export function pathName(path: readonly string[]): string {
  return path.join('.').replace(/(?:^|\.)(\d+)(?=\.|$)/g, '[$1]');
}

function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}
