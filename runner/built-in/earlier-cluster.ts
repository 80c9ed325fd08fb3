import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { messageOf } from '../host/command-error.ts';
import { PACKAGE_ROOT } from '../host/package-root.ts';
import { ModuleSourceMap } from '../system/module-source-map.ts';
import { Release } from '../upgrade/release.ts';
import type { UpgradeFrom } from '../upgrade/release.ts';
import { upgradeError } from '../upgrade/repository.ts';
import { DEFAULT_SYSTEM } from './default-system.ts';
import type { ClusterRelease } from './default-system.ts';

/** The module that exports a commit's `ClusterRelease`, as a path from its root. */
const ENTRY_POINT = 'scenarios/nodes/releases/release.ts';

/**
 * Returns the built-in system, with the controllers of an earlier commit of this checkout beside the current ones.
 *
 * @throws {CommandError} of kind `system` if there is no such commit, or its controllers cannot be loaded
 */
export async function loadEarlierCluster(from: UpgradeFrom): Promise<LoadedSystem> {
  const root = fileURLToPath(PACKAGE_ROOT);
  if (!existsSync(join(root, ENTRY_POINT)))
    throw upgradeError('the built-in cluster can be upgraded only in a checkout of Lockstep', [
      'For your own programs, name their system with --system.',
    ]);
  const source = await Release.of(from, root);
  const core = await source.files(join(root, 'core'));
  if (core === null || (await source.files(join(root, ENTRY_POINT))) === null)
    throw upgradeError(`${from.ref} has no ${ENTRY_POINT}`, ['Name 0.5.0 or a later commit.']);
  const copy = dirname(core);
  const { release, places } = await evaluate(copy, root).catch((error: unknown) => {
    throw upgradeError(`the code of ${from.ref} cannot be loaded: ${messageOf(error)}`);
  });
  const { id } = source.commit;
  return {
    ...DEFAULT_SYSTEM.loaded,
    system: DEFAULT_SYSTEM.withRelease(release),
    stackOf: (error) => places.stackOf(error),
    upgrade: { commit: id, note: `upgraded from ${source.name}: all members` },
  };
}

/** Bundles and evaluates a module in the copy of a commit. Its packages are those of this checkout. */
async function evaluate(
  copy: string,
  root: string,
): Promise<{ readonly release: ClusterRelease; readonly places: ModuleSourceMap }> {
  const { build } = await import('esbuild');
  const file = join(copy, 'release.js');
  const { outputFiles } = await build({
    entryPoints: [join(copy, ENTRY_POINT)],
    outfile: file,
    write: false,
    bundle: true,
    platform: 'node',
    packages: 'external',
    sourcemap: 'external',
    sourcesContent: false,
    // The copy's own settings refer to packages that are not installed in it.
    tsconfigRaw: {},
    logLevel: 'silent',
  });
  const [map = '', code = ''] = outputFiles.map(({ text }) => text);
  const places = new ModuleSourceMap({ file, path: file, map });
  const module = { exports: {} as { readonly release: ClusterRelease } };
  const load = compileFunction(`'use strict';${code}`, ['require', 'module'], { filename: places.script });
  Reflect.apply(load, undefined, [createRequire(join(root, 'package.json')), module]);
  return { release: module.exports.release, places };
}
