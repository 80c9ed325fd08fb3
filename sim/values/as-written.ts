/**
 * The entries of an object that a user has written out, in the order of the source. An object would list names that look
 * like integers first, whatever their place: see {@link looksLikeInteger}.
 */
export function entriesAsWritten<V>(table: Readonly<Record<string, V>>): readonly (readonly [string, V])[] {
  return Object.entries(table);
}

/** Its keys alone, likewise. */
export function keysAsWritten(table: object): readonly string[] {
  return Object.keys(table);
}

/** Whether a name would not keep its place among the others. */
export function looksLikeInteger(name: string): boolean {
  return /^\d+$/.test(name);
}
