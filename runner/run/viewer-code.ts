import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { BuildOptions } from 'esbuild';
import { PACKAGE_ROOT } from '../host/package-root.ts';

/** Where a package has it, as seen from what is compiled file by file. */
const IN_PACKAGE = new URL('../../viewer.js', import.meta.url);

/**
 * The script that shows runs in a browser. The command's bundle has it as a text instead of this file (`dev/bundle/bundle.mjs`); for
 * tests that run the sources, it is made here.
 */
export async function viewerCode(): Promise<string> {
  if (existsSync(IN_PACKAGE)) return readFileSync(IN_PACKAGE, 'utf8');
  const { build } = await import('esbuild');
  const options = JSON.parse(
    readFileSync(new URL('reports/page/viewer-build.json', PACKAGE_ROOT), 'utf8'),
  ) as BuildOptions;
  const { outputFiles } = await build({
    ...options,
    absWorkingDir: fileURLToPath(PACKAGE_ROOT),
    write: false,
  });
  return outputFiles.map(({ text }) => text).join('');
}
