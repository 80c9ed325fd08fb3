import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PLATFORMS, listPackages, listTarget } from './packages.ts';
import type { GoPackage, Target } from './packages.ts';
import { STANDARD_ON_LINUX } from './standard-library.ts';
import type { Toolchain } from './toolchain.ts';

/** The files of one package that a build compiles, and those that Go would choose for js/wasm. */
export interface Selection {
  readonly chosen: GoPackage;
  readonly onWasm: GoPackage;
  /** Whether the package has assembly for every Linux, so that it cannot have its files for Linux. */
  readonly isAssemblyOnly: boolean;
}

/** The other interface to system calls, beside `syscall`. The overlay replaces its assembly and these declarations. */
const X_SYS_UNIX = { path: 'golang.org/x/sys/unix', replaced: ['syscall_unix_gc.go', 'syscall_linux_gc.go'] };

/**
 * The file with which Antithesis's SDK writes assertions. In older versions it needs cgo, so the overlay has a
 * replacement with these imports.
 */
export const SDK_OUTPUT = {
  path: 'github.com/antithesishq/antithesis-sdk-go/internal',
  file: 'emit.go',
  imports: ['encoding/json', 'math/rand', 'os'],
};

/**
 * Chooses the files of the target's package, which is the last, and of its dependencies. A package gets its files for
 * Linux. WebAssembly cannot run a processor's assembly, so a package that has some gets those for a Linux where it has
 * none, or else its portable ones.
 */
export function selectFiles(go: Toolchain, target: Target): readonly Selection[] {
  const selections = new Map<string, Selection>();
  const program = listTarget(go, target);
  // Portable files can import packages that the others do not.
  for (let added = program; added.length > 0;) {
    for (const each of select(go, added)) selections.set(each.chosen.ImportPath, each);
    const imports = [...selections.values()].flatMap(({ chosen }) => chosen.Imports ?? []);
    if (selections.has(SDK_OUTPUT.path)) imports.push(...SDK_OUTPUT.imports);
    const missing = [...new Set(imports)].filter((path) => !selections.has(path));
    added = missing.length === 0 ? [] : listPackages(go, PLATFORMS.linux, ['-deps', ...missing]);
    added = added.filter(({ ImportPath }) => !selections.has(ImportPath));
  }
  const last = program.at(-1);
  const own = selections.get(last?.ImportPath ?? '');
  if (last === undefined || own === undefined) return [...selections.values()];
  selections.delete(last.ImportPath);
  return [...selections.values(), target.kind === 'tests' ? withTests(own, last) : own];
}

/** Adds a package's tests to its files. A package of the standard library always has those for Linux. */
function withTests({ chosen, onWasm, isAssemblyOnly }: Selection, linux: GoPackage): Selection {
  const joined = (code: GoPackage, { TestGoFiles = [], XTestGoFiles = [] }: GoPackage): GoPackage => ({
    ...code,
    GoFiles: [...(code.GoFiles ?? []), ...TestGoFiles, ...XTestGoFiles],
  });
  return {
    chosen: joined(chosen, chosen.Standard === true ? linux : chosen),
    onWasm: joined(onWasm, onWasm),
    isAssemblyOnly,
  };
}

function select(go: Toolchain, packages: readonly GoPackage[]): readonly Selection[] {
  const listed = (platform: keyof typeof PLATFORMS, some: readonly GoPackage[]): Map<string, GoPackage> => {
    const paths = some.map(({ ImportPath }) => ImportPath);
    return new Map(listPackages(go, PLATFORMS[platform], paths).map((each) => [each.ImportPath, each]));
  };
  const withAssembly = packages.filter(
    (each) => each.Standard !== true && each.ImportPath !== X_SYS_UNIX.path && hasAssembly(each),
  );
  const [wasm, portable] = [listed('wasm', packages), listed('portableLinux', withAssembly)];

  return packages.map((linux) => {
    const { ImportPath: path, Standard: isStandard = false, GoFiles: files = [] } = linux;
    const onWasm = wasm.get(path) ?? { ImportPath: path };
    const other = portable.get(path) ?? linux;
    const isAssemblyOnly = portable.has(path) && (other.GoFiles === undefined || hasAssembly(other));
    if (isAssemblyOnly || (isStandard && !STANDARD_ON_LINUX.has(path)))
      return { chosen: { ...onWasm, ImportPath: path, Dir: linux.Dir ?? '' }, onWasm, isAssemblyOnly };
    const kept = files.filter((file) => !X_SYS_UNIX.replaced.includes(file));
    const chosen = path === X_SYS_UNIX.path ? { ...linux, GoFiles: kept } : other;
    return { chosen, onWasm, isAssemblyOnly };
  });
}

/** An assembly file without a function only allows declarations without a body. */
function hasAssembly({ Dir = '', SFiles = [] }: GoPackage): boolean {
  return SFiles.some((file) => /^\s*TEXT\b/m.test(readFileSync(join(Dir, file), 'utf8')));
}
