import { execFileSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/**
 * Puts the package's tarball into a folder, and returns its path. The tasks of a job share the one that `TARBALL` names,
 * because a build would replace the files that another task is packing.
 *
 * @param {string} folder
 */
export function tarballIn(folder) {
  const shared = process.env['TARBALL'];
  if (shared !== undefined) copyFileSync(shared, join(folder, basename(shared)));
  const options = ['--silent', '--pack-destination', folder];
  const cwd = join(import.meta.dirname, '..');
  const packed =
    shared ??
    execFileSync('npm', ['pack', ...options], { cwd, encoding: 'utf8' })
      .trim()
      .split('\n')
      .at(-1);
  return join(folder, basename(packed ?? ''));
}
