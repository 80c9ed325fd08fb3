/**
 * Thrown for a text that is not a valid trace. It has the position of the error, and what was expected and
 * found there. Lines and columns count from 1.
 */
export class TraceError extends Error {
  readonly line: number;
  readonly column: number;
  readonly expected: string;
  readonly found: string;

  constructor(line: number, column: number, expected: string, found: string) {
    super(`line ${line}, column ${column}: expected ${expected}, found ${found}`);
    this.name = 'TraceError';
    this.line = line;
    this.column = column;
    this.expected = expected;
    this.found = found;
  }
}
