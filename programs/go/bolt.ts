import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { OVERLAY_SOURCES } from './overlay.generated.ts';
import type { GoPackage } from './packages.ts';
import type { Overlay } from './standard-library.ts';
import type { Toolchain } from './toolchain.ts';

const BOLT_MODULES = ['go.etcd.io/bbolt', 'github.com/boltdb/bolt'];

/** The folder beside `go.mod` in which the compiler sees modules with added files. It exists only in the overlay. */
const COPIES = '_lockstep';

type Source = NonNullable<ReturnType<Overlay['get']>>;

/**
 * The overlay that lets bbolt and Bolt, the usual stores of Go's Raft libraries, compile for WebAssembly. It
 * adds files, and changes none of theirs. It is empty for a program that uses neither.
 */
export function boltOverlay(go: Toolchain, packages: readonly GoPackage[]): Overlay {
  const overlay = new Map<string, Source>();
  if (!packages.some(({ ImportPath }) => BOLT_MODULES.includes(ImportPath))) return overlay;

  // Go allows no overlay in its module cache, so `go.mod` redirects such a module to a copy.
  const copied = new Set<string>();
  for (const each of packages) {
    const { Dir: folder, Module: { Path: module = '', Dir: root = '' } = {} } = each;
    const addition = additionTo(each);
    if (addition === null || folder === undefined) continue;
    let target = folder;
    if (go.isInModuleCache(folder)) {
      const copy = join(dirname(go.moduleFile), COPIES, module);
      if (!copied.has(module)) for (const entry of copyOf(module, root, copy)) overlay.set(...entry);
      copied.add(module);
      target = join(copy, relative(root, folder));
    }
    overlay.set(join(target, 'lockstep_wasm.go'), addition);
  }
  if (copied.size > 0) overlay.set(go.moduleFile, { text: redirected(go, [...copied]) });
  return overlay;
}

/** The file that a package lacks for WebAssembly, if any. */
function additionTo({ ImportPath, Dir = '', Module }: GoPackage): Source | null {
  if (ImportPath === 'golang.org/x/sys/unix') return { text: OVERLAY_SOURCES['unix/mmap.go'] };
  // Bolt has its size limits in one file for each processor. Those of any 64-bit processor will do.
  const limits = join(Dir, 'bolt_amd64.go');
  return BOLT_MODULES.includes(Module?.Path ?? '') && existsSync(limits) ? { file: limits } : null;
}

/** The entries of an overlay that show the module in `root` at the path `copy`. */
function copyOf(module: string, root: string, copy: string): readonly (readonly [string, Source])[] {
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
    (file) => file.endsWith('.go') || file === 'go.mod',
  );
  return [
    // Bolt is older than `go.mod`.
    [join(copy, 'go.mod'), { text: `module ${module}\n` }],
    ...files.map((file) => [join(copy, file), { file: join(root, file) }] as const),
  ];
}

/** The text of `go.mod` with these modules replaced. The paths are relative, because the binary records them. */
function redirected(go: Toolchain, modules: readonly string[]): string {
  const replacements = modules.map((module) => `-replace=${module}=./${COPIES}/${module}`);
  return go.run(['mod', 'edit', '-print', ...replacements, go.moduleFile]);
}
