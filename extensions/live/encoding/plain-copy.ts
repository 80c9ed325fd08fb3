/**
 * Returns a deep copy of plain data, which later mutations of the original do not affect. Strings are shared,
 * so the cost depends on the number of objects.
 *
 * @throws {TypeError} if part of the value would not survive a JSON round trip
 */
export function plainCopy<Value>(value: Value): Value {
  if (typeof value !== 'object') {
    if (typeof value === 'number' && !Number.isFinite(value)) throw notPlain(String(value));
    if (typeof value === 'bigint' || typeof value === 'function' || typeof value === 'symbol')
      throw notPlain(`a ${typeof value}`);
    return value;
  }
  if (value === null) return value;
  if (Array.isArray(value)) return value.map(plainCopy) as Value;
  const prototype = Object.getPrototypeOf(value) as { readonly constructor?: { name: string } } | null;
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    throw notPlain(`an instance of ${prototype.constructor?.name ?? 'a class'}`);
  const copy = { ...value } as Record<string, unknown>;
  for (const key of Object.keys(copy)) copy[key] = plainCopy(copy[key]);
  return copy as Value;
}

function notPlain(what: string): TypeError {
  return new TypeError(`${what} is not plain data`);
}
