import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { PLATFORMS, listPackages } from '../compile/packages.ts';
import type { GoPackage } from '../compile/packages.ts';
import type { Toolchain } from '../compile/toolchain.ts';
import { listNativePackages } from './native-tests.ts';
import { ancestorsOf } from '../../../../reports/paths.ts';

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
  /** Whether it has test files for the simulated machine. */
  readonly hasTests: boolean;
  /** The tests that `go test` would run on the real machine. */
  readonly nativeTests: readonly string[];
  /** Whether `go test` would compile a file of it that is in no test binary here. */
  readonly hasUncompiledFiles: boolean;
}

/**
 * Lists the packages that patterns such as `./...` name, on the real machine or on the simulated one.
 * @throws {ProgramError} if one of the patterns names a package that does not exist
 */
export function listTestPackages(go: Toolchain, patterns: readonly string[]): readonly TestPackage[] {
  const simulated = new Map(
    listPackages(go, PLATFORMS.linux, patterns).map((each) => [each.ImportPath, each]),
  );
  const native = listNativePackages(go, patterns);
  return [...new Set([...native.keys(), ...simulated.keys()])].map((importPath) => {
    const absent: GoPackage = { ImportPath: importPath };
    const onLinux = simulated.get(importPath) ?? absent;
    const { listed: onHost = absent, tests: nativeTests = [] } = native.get(importPath) ?? {};
    const listed = onLinux.Name === undefined && onHost !== absent ? onHost : onLinux;
    const { Dir: folder, Error: error } = listed;
    const hasTests = onLinux.TestGoFiles !== undefined || onLinux.XTestGoFiles !== undefined;
    if (importPath === 'command-line-arguments')
      throw go.error('go test takes packages such as ./... here, and no files. Select tests with -run.');
    // The compiler reports the errors of a package that has files.
    if (
      folder === undefined ||
      (error !== undefined && !hasTests && filesOf(onHost).length === 0 && listed.Name === undefined)
    )
      throw go.error(error?.Err ?? `there is no package ${importPath}`);
    // A package with assembly gets other files than those for Linux.
    const compiled = hasTests && onLinux.SFiles === undefined ? filesOf(onLinux) : [];
    const hasUncompiledFiles =
      listed.Standard !== true && filesOf(onHost).some((file) => !compiled.includes(file));
    return { importPath, hasTests, nativeTests, hasUncompiledFiles, folder, ...rootOf(go, listed, folder) };
  });
}

function filesOf({ GoFiles, CgoFiles, SFiles, TestGoFiles, XTestGoFiles }: GoPackage): readonly string[] {
  return [GoFiles, CgoFiles, SFiles, TestGoFiles, XTestGoFiles].flatMap((files) => files ?? []);
}

function rootOf(go: Toolchain, { Module }: GoPackage, folder: string): Omit<PackageFolders, 'folder'> {
  if (Module === undefined) return { root: go.root, module: null };
  const module = { path: Module.Path, folder: Module.Dir ?? folder };
  return { root: (Module.Main === true ? repositoryOf(module.folder) : null) ?? module.folder, module };
}

function repositoryOf(folder: string): string | null {
  return ancestorsOf(folder).find((each) => existsSync(join(each, '.git'))) ?? null;
}
