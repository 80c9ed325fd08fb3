/**
 * Returns the entries of a user's object literal in source order. Integer-like keys would be listed first
 * regardless of their position: see {@link looksLikeInteger}.
 */
export function entriesAsWritten<V>(table: Readonly<Record<string, V>>): readonly (readonly [string, V])[] {
  return Object.entries(table);
}

/** Returns the keys of a user's object literal in source order, like {@link entriesAsWritten}. */
export function keysAsWritten(table: object): readonly string[] {
  return Object.keys(table);
}

/** Whether a key looks like an integer, so that JavaScript would move it before an object's other keys. */
export function looksLikeInteger(name: string): boolean {
  return /^\d+$/.test(name);
}
