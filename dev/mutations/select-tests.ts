import { dirname } from 'node:path';
import type { FileResult } from './workspace.ts';

/** The test files to run against one mutation. */
export interface Selection {
  /** The files in the order in which they run. */
  readonly files: readonly string[];
  /** Their duration on the unchanged code. */
  readonly seconds: number;
  /** The number of files that reach the mutation, but do not fit into the budget. */
  readonly omitted: number;
}

/** The time to load a test file, which its duration does not include. */
const LOAD_SECONDS = 0.1;

/** How much less likely a test is to catch a mutation, for each folder that separates them. */
const DISTANCE_FACTOR = 3;

/**
 * Selects the test files for a mutation: those that are near and quick first, as many as fit into the budget.
 *
 * The tests in the mutation's folder always count. The files of a worker share their modules, so only the first one
 * reaches a probe at the top level of a module. A file that fails on the unchanged code proves nothing, and is left
 * out.
 */
export function selectTests(
  source: string,
  reachedBy: readonly string[],
  tests: readonly FileResult[],
  budgetSeconds: number,
): Selection {
  const cost = ({ file, seconds }: FileResult): number =>
    (seconds + LOAD_SECONDS) * DISTANCE_FACTOR ** distance(source, file);
  const candidates = tests
    .filter(
      ({ file, hasFailed }) => !hasFailed && (reachedBy.includes(file) || dirname(file) === dirname(source)),
    )
    .sort((a, b) => cost(a) - cost(b));
  const files: string[] = [];
  let seconds = 0;
  let omitted = 0;
  for (const test of candidates)
    if (files.length === 0 || seconds + test.seconds <= budgetSeconds) {
      files.push(test.file);
      seconds += test.seconds + LOAD_SECONDS;
    } else if (reachedBy.includes(test.file)) omitted += 1;
  return { files, seconds, omitted };
}

/** Returns the number of the source's folders that do not contain the test. */
function distance(source: string, test: string): number {
  let count = 0;
  for (
    let folder = dirname(source);
    folder !== '.' && !test.startsWith(`${folder}/`);
    folder = dirname(folder)
  )
    count += 1;
  return count;
}
