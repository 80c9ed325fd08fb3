/** Replaces a text that occurs exactly once in a file. No edit adds a line, so stack traces stay true. */
export type Edit = readonly [find: string, replacement: string];

/** Edits of the standard library, by path below `GOROOT/src`. */
export type Edits = Readonly<Record<string, readonly Edit[]>>;

/** Renames a function, so that a file of the overlay can define it. Go ignores functions named `_`. */
export function rename(declaration: string, name = '_'): Edit {
  return [`${declaration}(`, `${declaration.replace(/\w+$/, name)}(`];
}

/** Inserts a statement at the start of a function or block. */
export function prepend(signature: string, statement: string): Edit {
  return [`${signature} {`, `${signature} { ${statement};`];
}

/** Inserts a statement or declaration after another. */
export function append(statement: string, added: string): Edit {
  return [statement, `${statement}; ${added}`];
}
