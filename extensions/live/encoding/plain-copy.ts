/** The error thrown for a value that would not survive a JSON round trip. */
export class NotPlainError extends TypeError {}

/** How deep a command, a result or a plain machine's state may be nested. Encoding a deeper one can overflow the stack. */
export const MAX_DEPTH = 1_000;

/**
 * Returns a deep copy of plain data, which later mutations of the original do not affect. Strings are shared,
 * so the cost depends on the number of objects.
 *
 * @throws {NotPlainError} if part of the value would not survive a JSON round trip
 */
export function plainCopy<Value>(value: Value, depth = MAX_DEPTH): Value {
  if (!hasParts(value, depth)) return value;
  if (Array.isArray(value)) return value.map((item: unknown) => plainCopy(item, depth - 1)) as Value;
  const copy: Record<string, unknown> = { ...value };
  for (const key of Object.keys(copy)) copy[key] = plainCopy(copy[key], depth - 1);
  return copy as Value;
}

/**
 * Returns a value after checking it as {@link plainCopy} does. It skips the parts that are identical to those of `before`,
 * so the cost for an immutable state depends on what has changed.
 *
 * @throws {NotPlainError} if another part would not survive a JSON round trip
 */
export function checkPlain<Value>(value: Value, before?: unknown, depth = MAX_DEPTH): Value {
  if (Object.is(value, before) || !hasParts(value, depth)) return value;
  const old = (typeof before === 'object' ? before : null) as Record<string, unknown> | null;
  if (Array.isArray(value))
    for (let at = 0; at < value.length; at += 1) checkPlain(value[at], old?.[at], depth - 1);
  else
    for (const key of Object.keys(value)) {
      const part = value[key];
      // Looking up a key costs more than checking a string or a number.
      if (typeof part !== 'string' && !Number.isFinite(part)) checkPlain(part, old?.[key], depth - 1);
    }
  return value;
}

/** Returns whether a value is an array or an object. It throws unless the value is plain data, apart from its parts. */
function hasParts(value: unknown, depth: number): value is Record<string, unknown> {
  if (typeof value !== 'object') {
    if (typeof value === 'number' && !Number.isFinite(value)) throw notPlain(String(value));
    if (typeof value === 'bigint' || typeof value === 'function' || typeof value === 'symbol')
      throw notPlain(`a ${typeof value}`);
    return false;
  }
  if (value === null) return false;
  if (depth === 0) throw notPlain(`a value that contains itself, or has more than ${MAX_DEPTH} levels,`);
  if (Array.isArray(value)) return true;
  const prototype = Object.getPrototypeOf(value) as { readonly constructor?: { name: string } } | null;
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    throw notPlain(`an instance of ${prototype.constructor?.name ?? 'a class'}`);
  return true;
}

function notPlain(what: string): NotPlainError {
  return new NotPlainError(`${what} is not plain data`);
}
