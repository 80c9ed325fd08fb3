/**
 * A test case of an invalid scenario file: its lines from the third on, the position of the problem, the
 * found text, and the suggested correction.
 */
export interface Mistake {
  readonly what: string;
  readonly lines: readonly string[];
  readonly at: readonly [line: number, column: number];
  readonly found: string;
  readonly nearest?: string;
}
