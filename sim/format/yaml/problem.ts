import type { FileDiagnostic } from '../../index.ts';

/** An error in a file. Lines and columns count from 1. */
export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /**
   * The path of the value in the document, such as `faults[2].isolate`. It is empty for a problem of the
   * whole file.
   */
  readonly path: string;
  /** A description of the invalid value, usually its source text. */
  readonly found: string;
  /** A description of the valid values. */
  readonly expected: string;
  /** A suggested correction, or null. */
  readonly nearest: string | null;
}

/** Formats a problem as one sentence, without its line and column. */
export function problemMessageOf(problem: Problem): string {
  const where = problem.path === '' ? '' : `${problem.path}: `;
  const hint = problem.nearest === null ? '' : `; did you mean ${problem.nearest}?`;
  return `${where}found ${problem.found}, expected ${problem.expected}${hint}`;
}

/** Formats a problem with a position that editors and terminals can follow: `file:line:column: …`. */
export function describeProblem(problem: Problem): string {
  return `${problem.file}:${problem.line}:${problem.column}: ${problemMessageOf(problem)}`;
}

/** Converts the problems of a YAML file to diagnostics, each with a message, a line and a column. */
export function mistakesOf(problems: readonly Problem[]): readonly FileDiagnostic[] {
  return problems.map((each) => ({ message: problemMessageOf(each), line: each.line, column: each.column }));
}
