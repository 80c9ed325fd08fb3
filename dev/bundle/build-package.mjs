import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { bundleOf } from './build.mjs';
import { ROOT, bundled, codeDigest, viewerCode } from './bundle.mjs';

/**
 * `npm ci`, `npm pack` and an installation from a git URL run this: it makes dist/, which holds what the package exports as
 * JavaScript with its declarations, and the command as one bundle. It makes the checkout's own bundle as well, so that
 * the first `npm run sim` needs not write anything.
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
  const setting = { mutant: null, command: 'npx lockstep', imported: /** @type {const} */ ('all') };
  mkdirSync(DIST, { recursive: true });
  for (const { path, contents } of await bundled('cli/main.ts', {
    ...setting,
    file: join(DIST, 'command.mjs'),
  })) {
    writeFileSync(path, contents);
  }
  // Gates run in the process of a test, from what is compiled file by file.
  writeFileSync(join(DIST, 'viewer.js'), await viewerCode());
  writeFileSync(join(DIST, 'code-digest.txt'), codeDigest());
} else {
  process.stdout.write(
    'Development dependencies are missing, so dist/ is not built; only packaging needs it.\n',
  );
}
await bundleOf('sim');

/** The compiler is one of the packages for development, which may have been left out. */
function compilerOrNone() {
  try {
    return join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin/tsc');
  } catch {
    return undefined;
  }
}
