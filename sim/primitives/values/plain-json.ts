import { isPlainObject } from './any-realm.ts';
import { entriesAsWritten } from './as-written.ts';

/** The location and the type of a value that JSON cannot represent. */
interface NonJsonValue {
  /** The path in JavaScript syntax, such as `.requests[0].body`. It is empty for the root. */
  readonly path: string;
  readonly found: string;
}

/** Finds the first part of a value that JSON cannot represent, or returns null if there is none. */
export function findNonJson(value: unknown, path = ''): NonJsonValue | null {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return null;
  if (typeof value === 'number') return Number.isFinite(value) ? null : { path, found: String(value) };
  if (Array.isArray(value)) {
    for (const [at, item] of (value as readonly unknown[]).entries()) {
      const found = findNonJson(item, `${path}[${at}]`);
      if (found !== null) return found;
    }
    return null;
  }
  if (typeof value !== 'object')
    return { path, found: value === undefined ? 'undefined' : `a ${typeof value}` };
  const prototype = Object.getPrototypeOf(value) as {
    readonly constructor?: { readonly name?: string };
  } | null;
  if (!isPlainObject(value)) return { path, found: `a ${prototype?.constructor?.name ?? 'class'}` };
  for (const [key, part] of entriesAsWritten<unknown>({ ...value })) {
    const found = findNonJson(part, `${path}.${key}`);
    if (found !== null) return found;
  }
  return null;
}
