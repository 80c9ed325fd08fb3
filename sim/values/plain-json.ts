import { isPlainObject } from './any-realm.ts';
import { entriesAsWritten } from './as-written.ts';

/** Where a value holds something that JSON cannot, and what that is. */
interface NoJson {
  /** As code has it: `.requests[0].body`; empty for the value itself. */
  readonly path: string;
  readonly found: string;
}

/** The first thing in a value that JSON cannot hold; null if there is none. */
export function findNoJson(value: unknown, path = ''): NoJson | null {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return null;
  if (typeof value === 'number') return Number.isFinite(value) ? null : { path, found: String(value) };
  if (Array.isArray(value)) {
    for (const [at, item] of (value as readonly unknown[]).entries()) {
      const found = findNoJson(item, `${path}[${at}]`);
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
    const found = findNoJson(part, `${path}.${key}`);
    if (found !== null) return found;
  }
  return null;
}
