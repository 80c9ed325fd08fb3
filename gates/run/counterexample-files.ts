import { joinPath } from '../../reports/paths.ts';
import type { TestLocation } from '../test-location.ts';

/** The paths of a counterexample's files, relative to the directory in which the tests were started. */
interface CounterexampleFiles {
  readonly trace: string;
  readonly report: string;
}

/** The maximum length of a directory's name. */
const MAX_NAME_LENGTH = 100;

/** The files of a test's newest counterexample. */
export function filesOf(location: TestLocation): CounterexampleFiles {
  const directory = directoryOf(location);
  return { trace: joinPath(directory, 'trace.jsonl'), report: joinPath(directory, 'report.txt') };
}

/** Returns the output directory of a test. Each test has its own. */
export function directoryOf({ file, test }: TestLocation): string {
  const base = file.replace(/\.test\.[cm]?[jt]sx?$/, '');
  const name = `${base}-${test}`
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .slice(0, MAX_NAME_LENGTH)
    .replace(/^-+|-+$/g, '');
  return joinPath('reports', 'out', 'gates', name);
}
