import type { Toolchain } from './toolchain.ts';

/** A module, as `go list -json` describes it. A vendored one has no folder. */
export interface GoModule {
  readonly Path: string;
  readonly Version?: string;
  readonly Main?: boolean;
  readonly Dir?: string;
  readonly GoMod?: string;
}

/** A package, as `go list -json` describes it for one platform. Empty fields are absent. */
export interface GoPackage {
  readonly ImportPath: string;
  readonly Name?: string;
  readonly Dir?: string;
  readonly Standard?: boolean;
  readonly Module?: GoModule;
  readonly Imports?: readonly string[];
  readonly GoFiles?: readonly string[];
  readonly SFiles?: readonly string[];
  readonly EmbedFiles?: readonly string[];
  readonly CgoFiles?: readonly string[];
  readonly IgnoredGoFiles?: readonly string[];
}

const FIELDS =
  'ImportPath,Name,Dir,Standard,Module,Imports,GoFiles,SFiles,EmbedFiles,CgoFiles,IgnoredGoFiles';

/** The platforms whose files a build uses. */
export const PLATFORMS = {
  /** The simulated machine. Its structs have the same layout in WebAssembly. */
  linux: { GOOS: 'linux', GOARCH: 'arm64' },
  /** A Linux with the same system calls, for which few packages have assembly. */
  portableLinux: { GOOS: 'linux', GOARCH: 'riscv64' },
  wasm: { GOOS: 'js', GOARCH: 'wasm' },
} as const;

/** Runs `go list` for a platform. With `-deps` among the arguments, a package follows its dependencies. */
export function listPackages(
  go: Toolchain,
  platform: Readonly<Record<string, string>>,
  args: readonly string[],
): readonly GoPackage[] {
  if (args.length === 0) return [];
  const output = go.run(['list', '-e', `-json=${FIELDS}`, ...args], platform);
  // The output is a series of indented objects without commas between them.
  return JSON.parse(`[${output.replace(/^\}\s*^\{/gm, '},{')}]`) as GoPackage[];
}

/**
 * Lists the program's package, which is the last, and its dependencies on Linux.
 * @throws {ProgramError} if the package is not a command, or any of them needs cgo
 */
export function listProgram(go: Toolchain): readonly GoPackage[] {
  const packages = listPackages(go, PLATFORMS.linux, ['-deps', '.']);
  const { Name: name = 'main' } = packages.at(-1) ?? {};
  if (name !== 'main')
    throw go.error(`this is package ${name}, and goProgram() needs the folder of a package main.`);

  const partial = packages.filter((each) => each.Standard !== true && each.IgnoredGoFiles !== undefined);
  const paths = partial.map(({ ImportPath }) => ImportPath);
  const withCgo = listPackages(go, { ...PLATFORMS.linux, CGO_ENABLED: '1' }, paths);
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
