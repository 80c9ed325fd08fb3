import { relative } from 'node:path';
import { shellQuote } from '../reports/index.ts';

/** The test that a gate is in. */
export interface TestLocation {
  /** The test's name below those of its suites: `ring > has one holder`. */
  readonly test: string;
  /** Its file, from the directory that the tests were started in. */
  readonly file: string;
  /** Vitest's id of it, which is the same on every machine; absent: the names are enough. */
  readonly id?: string;
  /** Absent: vitest. */
  readonly runner?: 'jest' | 'node:test';
}

/** A path as {@link TestLocation.file} has it. */
export function testFileOf(path: string): string {
  return relative(process.cwd(), path).replaceAll('\\', '/');
}

/** The command that runs this test alone, with these variables set. */
export function commandOf(
  { test, file, runner }: TestLocation,
  variables: Readonly<Record<string, string>>,
): string {
  const set = Object.entries(variables).map(([name, value]) => `${name}=${shellQuote(value)}`);
  // Runners look for a pattern in the names of suites and test, with spaces between them.
  const pattern = test.split(' > ').map(literal).join('.+');
  const words =
    runner === 'node:test'
      ? ['node --test', `--test-name-pattern=${shellQuote(pattern)}`, shellQuote(file)]
      : [runner === 'jest' ? 'npx jest' : 'npx vitest run', shellQuote(file), '-t', shellQuote(pattern)];
  return [...set, ...words].join(' ');
}

/** A text as a regular expression that finds it. */
function literal(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
