import { relative, sep } from 'node:path';

/** @import { Context } from '@oxlint/plugins' */

/**
 * Returns the linted file's path from the repository's root, with forward slashes: `sim/world/run.ts`.
 *
 * @param {Context} context
 */
export function pathInRepository(context) {
  return relative(context.cwd, context.filename).split(sep).join('/');
}
