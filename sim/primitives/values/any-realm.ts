/* Type tests that also work for values of another realm, such as those of a jest test. */

/** Whether an object is a literal, or has no prototype. */
export function isPlainObject(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object | null;
  return (
    prototype === null ||
    (Object.getPrototypeOf(prototype) === null && Object.hasOwn(prototype, 'isPrototypeOf'))
  );
}

/** Like `instanceof Map`, but also true for a Map of another realm. */
export function isMap(value: object): value is Map<unknown, unknown> {
  return value instanceof Map || Reflect.get(value, Symbol.toStringTag) === 'Map';
}

/** Like `instanceof Set`, but also true for a Set of another realm. */
export function isSet(value: object): value is Set<unknown> {
  return value instanceof Set || Reflect.get(value, Symbol.toStringTag) === 'Set';
}
