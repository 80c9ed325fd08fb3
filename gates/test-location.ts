import { packageManagerFor } from '../reports/package-manager.ts';
import { relativePath } from '../reports/paths.ts';
import { shellQuote, withVariables } from '../reports/index.ts';

/** The test that a gate is in. */
export interface TestLocation {
  /** The test's full name, including its suites, such as `ring > has one holder`. */
  readonly test: string;
  /** The test's file, relative to the directory in which the tests were started. */
  readonly file: string;
  /** Vitest's id of the test, which is the same on every machine. Absent if the names are unique. */
  readonly id?: string;
  /** The test runner. Default: vitest. */
  readonly runner?: 'jest' | 'node:test';
}

/** Converts a test file's path to the form of {@link TestLocation.file}. */
export function testFileOf(path: string): string {
  return relativePath(process.cwd(), path);
}

/** The command that runs this test alone, with these variables set. */
export function commandOf(
  { test, file, runner }: TestLocation,
  variables: Readonly<Record<string, string>>,
): string {
  // Runners look for a pattern in the names of suites and test, with spaces between them.
  const pattern = test.split(' > ').map(escapeRegExp).join('.+');
  const parts =
    runner === 'node:test'
      ? ['node --test', `--test-name-pattern=${shellQuote(pattern)}`, shellQuote(file)]
      : [
          packageManagerFor().exec,
          runner === 'jest' ? 'jest' : 'vitest run',
          shellQuote(file),
          '-t',
          shellQuote(pattern),
        ];
  return withVariables(variables, parts.join(' '));
}

/** Escapes a test's name for a command that people read. `RegExp.escape` would turn spaces and letters into codes. */
function escapeRegExp(text: string): string {
  return text.replace(/[|\\{}()[\]^$+*?.]/g, '\\$&');
}
