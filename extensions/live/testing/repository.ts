import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Returns the repository's root: the nearest folder at or above `folder` that has a `package.json`. This also
 * works when the module is bundled.
 */
function top(folder: string): string {
  return existsSync(join(folder, 'package.json')) ? folder : top(dirname(folder));
}

/** Returns the absolute path of a file, given its path relative to the repository's root. */
export function inRepository(path: string): string {
  return join(top(import.meta.dirname), path);
}
