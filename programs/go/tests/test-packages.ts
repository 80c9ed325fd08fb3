import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PLATFORMS, listPackages } from '../compile/packages.ts';
import type { GoPackage } from '../compile/packages.ts';
import type { Toolchain } from '../compile/toolchain.ts';

/** Where a package's files are on the real machine. */
export interface PackageFolders {
  readonly folder: string;
  /** The folder that its tests can read: the repository of its module, or else the module. */
  readonly root: string;
  /** The module's path and folder; null for the standard library. */
  readonly module: { readonly path: string; readonly folder: string } | null;
}

/** A package that a pattern of `go test` names. */
export interface TestPackage extends PackageFolders {
  readonly importPath: string;
  readonly hasTests: boolean;
}

/**
 * Lists the packages that patterns such as `./...` name on Linux.
 * @throws {ProgramError} if one of the patterns names a package that does not exist
 */
export function listTestPackages(go: Toolchain, patterns: readonly string[]): readonly TestPackage[] {
  return listPackages(go, PLATFORMS.linux, patterns).map((listed) => {
    const { ImportPath: importPath, Dir: folder, TestGoFiles, XTestGoFiles, Error: error } = listed;
    const hasTests = TestGoFiles !== undefined || XTestGoFiles !== undefined;
    if (importPath === 'command-line-arguments')
      throw go.error('go test takes packages such as ./... here, and no files. Select tests with -run.');
    // The compiler reports the errors of a package that has tests.
    if (folder === undefined || (error !== undefined && !hasTests && listed.Name === undefined))
      throw go.error(error?.Err ?? `there is no package ${importPath}`);
    return { importPath, hasTests, folder, ...rootOf(go, listed, folder) };
  });
}

function rootOf(go: Toolchain, { Module }: GoPackage, folder: string): Omit<PackageFolders, 'folder'> {
  if (Module === undefined) return { root: go.root, module: null };
  const module = { path: Module.Path, folder: Module.Dir ?? folder };
  return { root: (Module.Main === true ? repositoryOf(module.folder) : null) ?? module.folder, module };
}

function repositoryOf(folder: string): string | null {
  if (existsSync(join(folder, '.git'))) return folder;
  return dirname(folder) === folder ? null : repositoryOf(dirname(folder));
}
