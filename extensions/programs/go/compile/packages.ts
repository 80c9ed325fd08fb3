import type { Environment, Toolchain } from './toolchain.ts';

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
  /** The fields with `X` are about the tests in a package of their own, whose name ends in `_test`. */
  readonly TestGoFiles?: readonly string[];
  readonly XTestGoFiles?: readonly string[];
  readonly TestImports?: readonly string[];
  readonly XTestImports?: readonly string[];
  /** With `-test`, the package for whose tests this one is compiled again. */
  readonly ForTest?: string;
  readonly Error?: { readonly Err: string };
}

const FIELDS = [
  ...[
    'ImportPath',
    'Name',
    'Dir',
    'Standard',
    'Module',
    'Imports',
    'GoFiles',
    'SFiles',
    'EmbedFiles',
    'CgoFiles',
  ],
  ...['IgnoredGoFiles', 'TestGoFiles', 'XTestGoFiles', 'TestImports', 'XTestImports', 'ForTest', 'Error'],
].join(',');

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
  platform: Environment,
  args: readonly string[],
): readonly GoPackage[] {
  if (args.length === 0) return [];
  const output = go.run(['list', '-e', `-json=${FIELDS}`, ...args], platform);
  // The output is a series of indented objects without commas between them.
  return JSON.parse(`[${output.replace(/^\}\s*^\{/gm, '},{')}]`) as GoPackage[];
}

/** What a build makes: the program in the toolchain's folder, or the tests of a package. */
export type Target =
  | { readonly kind: 'program'; readonly covered: readonly string[] }
  | { readonly kind: 'tests'; readonly importPath: string };

/**
 * Lists the target's package, which is the last, and its dependencies on Linux.
 * @throws {ProgramError} if a program's package is not a command
 */
export function listTarget(go: Toolchain, target: Target): readonly GoPackage[] {
  if (target.kind === 'tests') {
    const { importPath } = target;
    const own = listPackages(go, PLATFORMS.linux, [importPath]);
    const imports = own.flatMap(({ TestImports = [], XTestImports = [] }) => [
      ...TestImports,
      ...XTestImports,
    ]);
    const all = listPackages(go, PLATFORMS.linux, [
      '-deps',
      importPath,
      ...imports,
      'testing/internal/testdeps',
    ]);
    return [...all.filter(({ ImportPath }) => ImportPath !== importPath), ...own];
  }
  const packages = listPackages(go, PLATFORMS.linux, ['-deps', '.']);
  const { Name: name = 'main' } = packages.at(-1) ?? {};
  if (name !== 'main')
    throw go.error(`this is package ${name}, and goProgram() needs the folder of a package main.`);
  return packages;
}

/** The packages that have files which import "C", and no other file that takes their place when cgo is off. */
export function needingCgo(go: Toolchain, packages: readonly GoPackage[]): readonly GoPackage[] {
  const partial = packages.filter((each) => each.Standard !== true && each.IgnoredGoFiles !== undefined);
  const paths = partial.map(({ ImportPath }) => ImportPath);
  const [without, withCgo] = ['0', '1'].map((CGO_ENABLED) =>
    listPackages(go, { ...PLATFORMS.linux, CGO_ENABLED }, paths),
  );
  return (withCgo ?? []).filter(({ CgoFiles, GoFiles = [] }, at) => {
    return CgoFiles !== undefined && (without?.[at]?.GoFiles ?? []).every((file) => GoFiles.includes(file));
  });
}
