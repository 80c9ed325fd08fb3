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

function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}
