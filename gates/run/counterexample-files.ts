import { join } from 'node:path';
import type { TestLocation } from '../test-location.ts';

/** Where a counterexample's files go, as paths from the directory that the tests were started in. */
interface CounterexampleFiles {
  readonly trace: string;
  readonly report: string;
}

/** Longest name of a directory. */
const MAX_NAME_LENGTH = 100;

/** The files of a test's newest counterexample. */
export function filesOf(location: TestLocation): CounterexampleFiles {
  const directory = directoryOf(location);
  return { trace: join(directory, 'trace.jsonl'), report: join(directory, 'report.txt') };
}

/** Each test has a directory of its own. */
export function directoryOf({ file, test }: TestLocation): string {
  const base = file.replace(/\.test\.[cm]?[jt]sx?$/, '');
  const name = `${base}-${test}`
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .slice(0, MAX_NAME_LENGTH)
    .replace(/^-+|-+$/g, '');
  return join('reports', 'out', 'gates', name);
}
