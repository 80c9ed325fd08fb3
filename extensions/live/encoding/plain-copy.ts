/** The error thrown for a value that would not survive a JSON round trip. */
export class NotPlainError extends TypeError {}

/** How deep a command, a result or a plain machine's state may be nested. Encoding a deeper one can overflow the stack. */
export const MAX_DEPTH = 1_000;

const TOO_DEEP = `a value that contains itself, or has more than ${MAX_DEPTH} levels,`;

/**
 * Returns a deep copy of plain data, which later mutations of the original do not affect. Strings are shared,
 * so the cost depends on the number of objects.
 *
 * @throws {NotPlainError} if part of the value would not survive a JSON round trip
 */
export function plainCopy<Value>(value: Value, maxDepth = MAX_DEPTH): Value {
  return copyOf(value, 0, maxDepth, null);
}

/**
 * Returns a value after checking it as {@link plainCopy} does. It skips the parts that are identical to those of `before`,
 * so the cost for an immutable state depends on what has changed. What is not plain data in `before` may move, but not
 * multiply.
 *
 * @throws {NotPlainError} if another part would not survive a JSON round trip
 */
export function checkPlain<Value>(value: Value, before?: unknown): Value {
  let removed: Map<unknown, number> | undefined;
  findNotPlain(value, before, MAX_DEPTH, (part, what) => {
    removed ??= countNotPlain(before, value);
    const count = removed.get(part) ?? 0;
    if (count === 0) throw notPlain(what);
    removed.set(part, count - 1);
  });
  return value;
}

/** `ancestor` is the one at the last depth that is a power of two. A cycle soon returns to it (Brent's algorithm). */
function copyOf<Value>(value: Value, depth: number, maxDepth: number, ancestor: unknown): Value {
  const what = describeNotPlain(value);
  if (what !== null) throw notPlain(what);
  if (typeof value !== 'object' || value === null) return value;
  if (depth === maxDepth || value === ancestor) throw notPlain(TOO_DEEP);
  const next = (depth & (depth - 1)) === 0 ? value : ancestor;
  if (Array.isArray(value))
    return value.map((item: unknown) => copyOf(item, depth + 1, maxDepth, next)) as Value;
  const copy = { ...value } as Record<string, unknown>;
  for (const key of Object.keys(copy)) copy[key] = copyOf(copy[key], depth + 1, maxDepth, next);
  return copy as Value;
}

/** Counts how often each part that is not plain data occurs in a value, where `other` does not have it. */
function countNotPlain(value: unknown, other: unknown): Map<unknown, number> {
  const counts = new Map<unknown, number>();
  findNotPlain(value, other, MAX_DEPTH, (part) => counts.set(part, (counts.get(part) ?? 0) + 1));
  return counts;
}

/** Reports each part of a value that is not plain data, unless `other` has it in the same place. */
function findNotPlain(
  value: unknown,
  other: unknown,
  levels: number,
  report: (part: unknown, what: string) => unknown,
): void {
  if (Object.is(value, other)) return;
  const what = describeNotPlain(value);
  if (what !== null) report(value, what);
  if (what !== null || typeof value !== 'object' || value === null) return;
  if (levels === 0) throw notPlain(TOO_DEEP);
  const others = (typeof other === 'object' ? other : null) as Record<string, unknown> | null;
  if (Array.isArray(value))
    for (let at = 0; at < value.length; at += 1) findNotPlain(value[at], others?.[at], levels - 1, report);
  else
    for (const key of Object.keys(value)) {
      const part = (value as Record<string, unknown>)[key];
      // Looking up a key costs more than checking a string or a number.
      if (typeof part !== 'string' && !Number.isFinite(part))
        findNotPlain(part, others?.[key], levels - 1, report);
    }
}

/** Returns what a value is, or null if it is plain data apart from its parts. */
function describeNotPlain(value: unknown): string | null {
  if (typeof value === 'number') return Number.isFinite(value) ? null : String(value);
  if (typeof value === 'bigint' || typeof value === 'function' || typeof value === 'symbol')
    return `a ${typeof value}`;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return null;
  const prototype = Object.getPrototypeOf(value) as { readonly constructor?: { name: string } } | null;
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return null;
  return `an instance of ${prototype.constructor?.name ?? 'a class'}`;
}

function notPlain(what: string): NotPlainError {
  return new NotPlainError(`${what} is not plain data`);
}
