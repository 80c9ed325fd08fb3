import type { Toolchain } from './toolchain.ts';

/** A package, as `go list -json` describes it. Empty fields are absent. */
export interface GoPackage {
  readonly ImportPath: string;
  readonly Name?: string;
  readonly Dir?: string;
  readonly Standard?: boolean;
  readonly Module?: { readonly Path: string; readonly Dir?: string };
  readonly GoFiles?: readonly string[];
  readonly CgoFiles?: readonly string[];
  readonly IgnoredGoFiles?: readonly string[];
}

const LIST = ['list', '-e', '-json=ImportPath,Name,Dir,Standard,Module,GoFiles,CgoFiles,IgnoredGoFiles'];

/**
 * Lists the program's package and its dependencies outside the standard library.
 * @throws {ProgramError} if the package is not a command, or any of them needs cgo
 */
export function listPackages(go: Toolchain): readonly GoPackage[] {
  const packages = parsePackages(go.run([...LIST, '-deps', '.'])).filter(({ Standard }) => Standard !== true);
  // `go list` prints a package after its dependencies.
  const { Name: name = 'main' } = packages.at(-1) ?? {};
  if (name !== 'main')
    throw go.error(`this is package ${name}, and goProgram() needs the folder of a package main.`);

  const partial = packages.filter(({ IgnoredGoFiles }) => IgnoredGoFiles !== undefined);
  if (partial.length === 0) return packages;
  const paths = partial.map(({ ImportPath }) => ImportPath);
  const withCgo = parsePackages(go.run([...LIST, ...paths], { CGO_ENABLED: '1' }));
  const refused = withCgo.find((each) => needsCgo(each, partial));
  if (refused !== undefined)
    throw go.error(
      `${refused.ImportPath} uses cgo in ${refused.CgoFiles?.join(', ')}, and C code cannot run in the ` +
        'simulation. Use a package in pure Go, or add a fallback with `//go:build !cgo`.',
    );
  return packages;
}

/** Whether a package has files that import "C", and no other file takes their place when cgo is off. */
function needsCgo(
  { ImportPath, CgoFiles, GoFiles = [] }: GoPackage,
  withoutCgo: readonly GoPackage[],
): boolean {
  const files = withoutCgo.find((each) => each.ImportPath === ImportPath)?.GoFiles ?? [];
  return CgoFiles !== undefined && files.every((file) => GoFiles.includes(file));
}

/** Parses the output of `go list -json`, which is a series of indented objects without commas between them. */
function parsePackages(output: string): readonly GoPackage[] {
  return JSON.parse(`[${output.replace(/^\}\s*^\{/gm, '},{')}]`) as GoPackage[];
}
