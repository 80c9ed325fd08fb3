import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { ROOT, codeDigest, sharedScripts, variantScripts, viewerCode } from './bundle.mjs';
import { withTabs } from './with-tabs.mjs';

const DIST = join(ROOT, 'dist');

/**
 * Builds dist/, which holds the package's exports as JavaScript with declarations, and the CLI as a bundle.
 * A variant of it has the probes for `--coverage`.
 */
export async function buildPackage() {
  const compiler = compilerOrNone();
  if (compiler === undefined) {
    process.stdout.write(
      'Development dependencies are missing, so dist/ is not built; only packaging needs it.\n',
    );
    return;
  }
  rmSync(DIST, { recursive: true, force: true });
  // Only the declarations keep their comments, which editors show.
  for (const options of [['--emitDeclarationOnly'], ['--declaration', 'false', '--removeComments']]) {
    const args = [compiler, '-p', 'dev/tsconfig/dist.json', ...options];
    const { status } = spawnSync(process.execPath, args, { cwd: ROOT, stdio: 'inherit' });
    if (status !== 0) process.exit(status ?? 5);
  }
  removePrivateDeclarations();
  for (const name of readdirSync(DIST, { recursive: true, encoding: 'utf8' })) {
    const path = join(DIST, name);
    if (name.endsWith('.js')) writeFileSync(path, await withTabs(readFileSync(path, 'utf8')));
  }
  const file = join(DIST, 'command.mjs');
  const bundles = await Promise.all([
    sharedScripts('cli/main.ts', { file, imported: 'all', isInstalled: true }),
    variantScripts({ file }),
    variantScripts({
      file: join(DIST, 'command+coverage.mjs'),
      shared: file,
      coverage: true,
      isInstalled: true,
    }),
  ]);
  for (const { path, contents } of bundles.flat()) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, contents);
  }
  // Gates run in the test's process from the unbundled files, so they need the viewer and the digest as
  // files.
  writeFileSync(join(DIST, 'viewer.js'), await viewerCode());
  writeFileSync(join(DIST, 'code-digest.txt'), codeDigest());
}

/** Removes the declaration files to which none of the package's entry points leads. */
function removePrivateDeclarations() {
  const manifest = readFileSync(join(ROOT, 'package.json'), 'utf8');
  const reached = new Set(manifest.match(/\.\/dist\/[\w/-]+\.d\.ts/g)?.map((path) => resolve(ROOT, path)));
  for (const file of reached) {
    const imports = readFileSync(file, 'utf8').matchAll(
      /(?:^(?!\s*\/?\*).*from |^import |import\()['"](\.[^'"]*)\.[jt]sx?['"]/gm,
    );
    for (const [, path] of imports) reached.add(resolve(dirname(file), `${path}.d.ts`));
  }
  for (const name of readdirSync(DIST, { recursive: true, encoding: 'utf8' })) {
    if (name.endsWith('.d.ts') && !reached.has(join(DIST, name))) rmSync(join(DIST, name));
  }
}

/** Returns the path of `tsc`, or undefined if the development dependencies are not installed. */
function compilerOrNone() {
  try {
    return join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin/tsc');
  } catch {
    return undefined;
  }
}
