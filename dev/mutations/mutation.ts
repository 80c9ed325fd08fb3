/** A change to one expression within one line of a source file. */
export interface Mutation {
  readonly file: string;
  /** The number of the line when the mutation was drawn, from 1. */
  readonly line: number;
  /** The text of that line, by which it is found after the file has been edited. */
  readonly text: string;
  /** The columns of the expression, from 0, without `end`. */
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
}

/** Returns the expression that a mutation replaces. */
export function originalOf({ text, start, end }: Mutation): string {
  return text.slice(start, end);
}

/** Returns the index of the nearest line that still has the mutation's text, or undefined if none has. */
export function findLine(source: string, { line, text }: Mutation): number | undefined {
  const matches = source.split('\n').flatMap((each, index) => (each === text ? [index] : []));
  return matches.sort((a, b) => Math.abs(a + 1 - line) - Math.abs(b + 1 - line))[0];
}

/**
 * Returns the source with another expression in place of the mutation's original one. No line moves.
 *
 * @throws {Error} if the source no longer has the line
 */
export function replaceExpression(source: string, mutation: Mutation, expression: string): string {
  const { file, line, text, start, end } = mutation;
  const index = findLine(source, mutation);
  if (index === undefined) throw new Error(`${file} no longer has the text of line ${line}`);
  return source
    .split('\n')
    .with(index, `${text.slice(0, start)}(${expression})${text.slice(end)}`)
    .join('\n');
}
