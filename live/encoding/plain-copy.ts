/**
 * A copy that later changes of the value leave as it is, and that gives the same JSON. It shares texts with the value, so its cost
 * goes by the number of objects.
 *
 * @throws {TypeError} if JSON would lose a part of the value without an error
 */
export function plainCopy(value: unknown): unknown {
  if (typeof value === 'number' && !Number.isFinite(value)) throw lost(String(value));
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(plainCopy);
  const own = value as Record<string, unknown>;
  if (typeof own['toJSON'] === 'function') return plainCopy((own['toJSON'] as () => unknown).call(own));
  // Maps, sets, typed arrays and promises have one.
  if (Symbol.toStringTag in own) throw lost(`a ${String(own[Symbol.toStringTag])}`);
  const copy = { ...own };
  for (const key of Object.keys(copy)) copy[key] = plainCopy(copy[key]);
  return copy;
}

function lost(what: string): TypeError {
  return new TypeError(`${what} is no plain data, as JSON has it`);
}
