import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { bundleOf } from './build.mjs';
import { ROOT, codeDigest, sharedScripts, variantScripts, viewerCode } from './bundle.mjs';

/**
 * Builds dist/, which holds the package's exports as JavaScript with declarations, and the CLI as a bundle.
 * A variant of it has the probes for `--coverage`.
 * `npm ci`, `npm pack` and an installation from a git URL run this script. It also builds the checkout's own
 * bundle, so that the first `npm run sim` does not need to write anything.
 */
const DIST = join(ROOT, 'dist');

const compiler = compilerOrNone();
if (compiler !== undefined) {
  rmSync(DIST, { recursive: true, force: true });
  const { status } = spawnSync(process.execPath, [compiler, '-p', 'dev/tsconfig/dist.json'], {
    cwd: ROOT,
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(status ?? 5);
  const file = join(DIST, 'command.mjs');
  const bundles = await Promise.all([
    sharedScripts('cli/main.ts', { file, imported: 'all', command: 'npx lockstep' }),
    variantScripts({ file }),
    variantScripts({ file: join(DIST, 'command+coverage.mjs'), ordinary: file, coverage: true }),
  ]);
  for (const { path, contents } of bundles.flat()) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, contents);
  }
  // Gates run in the test's process from the unbundled files, so they need the viewer and the digest as
  // files.
  writeFileSync(join(DIST, 'viewer.js'), await viewerCode());
  writeFileSync(join(DIST, 'code-digest.txt'), codeDigest());
} else {
  process.stdout.write(
    'Development dependencies are missing, so dist/ is not built; only packaging needs it.\n',
  );
}
await bundleOf('sim');

/** Returns the path of `tsc`, or undefined if the development dependencies are not installed. */
function compilerOrNone() {
  try {
    return join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin/tsc');
  } catch {
    return undefined;
  }
}
