import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';
import { build } from 'esbuild';
import type { Plugin } from 'esbuild';

const ROOT = new URL('../../../', import.meta.url);

/** The entry point and options of a bundle. */
export interface BundleEntry {
  /** The source of the entry module, whose exports are returned. */
  readonly contents: string;
  /** The directory from which its imports are resolved. */
  readonly resolveDir: string;
  readonly define?: Readonly<Record<string, string>>;
  readonly plugins?: readonly Plugin[];
}

/** Bundles a module with a known bug in `core`, as `--mutant` does, and returns its exports. */
export async function withBug(mutant: string, entry: BundleEntry): Promise<unknown> {
  const { contents, resolveDir, define = {}, plugins = [] } = entry;
  const result = await build({
    stdin: { contents, resolveDir },
    bundle: true,
    write: false,
    platform: 'browser',
    format: 'iife',
    globalName: 'bundled',
    logLevel: 'silent',
    define: { ...define },
    plugins: [...plugins, patchPlugin(mutant)],
  });
  const [output] = result.outputFiles;
  return runInThisContext(`(() => { ${output?.text ?? ''}\nreturn bundled; })()`);
}

/** Returns an esbuild plugin that applies a known bug's patches while the sources are loaded. */
function patchPlugin(mutant: string): Plugin {
  const description = new URL(`scenarios/mutants/${mutant}.json`, ROOT);
  const { patches } = JSON.parse(readFileSync(description, 'utf8')) as {
    readonly patches: readonly { readonly file: string; readonly find: string; readonly replace: string }[];
  };
  return {
    name: 'with-bug',
    setup(hooks) {
      hooks.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const own = patches.filter(({ file }) => path === fileURLToPath(new URL(file, ROOT)));
        if (own.length === 0) return undefined;
        const text = own.reduce(
          (read, { find, replace }) => read.replace(find, () => replace),
          readFileSync(path, 'utf8'),
        );
        return { contents: text, loader: 'ts' };
      });
    },
  };
}
