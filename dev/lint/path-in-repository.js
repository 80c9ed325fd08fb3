import { relative, sep } from 'node:path';

/** @import { Context } from '@oxlint/plugins' */

/**
 * Where the linted file lies in the repository, with forward slashes: `sim/world/run.ts`.
 *
 * @param {Context} context
 */
export function pathInRepository(context) {
  return relative(context.cwd, context.filename).split(sep).join('/');
}
