import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { BuildOptions } from 'esbuild';
import { PACKAGE_ROOT } from '../host/package-root.ts';

/** The path of the prebuilt viewer in an installed package, relative to the compiled form of this file. */
const IN_PACKAGE = new URL('../../viewer.js', import.meta.url);

let built: Promise<string> | undefined;

/**
 * Returns the script of the HTML viewer. The command's bundle replaces this file with the finished text
 * (`dev/bundle/bundle.mjs`), while tests that run the sources build it here, once.
 */
export async function viewerCode(): Promise<string> {
  if (existsSync(IN_PACKAGE)) return readFileSync(IN_PACKAGE, 'utf8');
  return (built ??= buildViewer());
}

async function buildViewer(): Promise<string> {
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
