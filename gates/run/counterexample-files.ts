import { joinPath } from '../../reports/paths.ts';
import type { TestLocation } from '../test-location.ts';

/** The maximum length of a directory's name. */
const MAX_NAME_LENGTH = 100;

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
