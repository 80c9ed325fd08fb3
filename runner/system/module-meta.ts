import { readFileSync } from 'node:fs';
import { dirname, extname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Loader, Plugin } from 'esbuild';
import { relativePath } from '../../reports/paths.ts';

/** What `import.meta` is called in the bundle. */
export const MODULE_META = '__lockstepMeta';

const LOADERS: Readonly<Record<string, Loader>> = {
  '.ts': 'ts',
  '.mts': 'ts',
  '.cts': 'ts',
  '.tsx': 'tsx',
  '.js': 'js',
  '.mjs': 'js',
  '.cjs': 'js',
  '.jsx': 'jsx',
};

/**
 * Returns an esbuild plugin that preserves `import.meta.url`, `dirname` and `filename` in the user's modules.
 * Paths are relative to the system's folder, so that the code is the same on all machines. `changed` has the
 * replacement content of patched files.
 */
export function moduleMeta(folder: string, changed: ReadonlyMap<string, string>): Plugin {
  return {
    name: 'module-meta',
    setup(build) {
      build.onLoad({ filter: /\.[cm]?[jt]sx?$/ }, ({ path }) => {
        if (/[\\/]node_modules[\\/]/.test(path) && !changed.has(path)) return undefined;
        const text = changed.get(path) ?? readFileSync(path, 'utf8');
        const name = JSON.stringify(relativePath(folder, path));
        const contents = text.replace(
          /\bimport\.meta\.(?=(?:url|dirname|filename)\b)/g,
          `${MODULE_META}(${name}).`,
        );
        return contents === text && !changed.has(path)
          ? undefined
          : { contents, loader: LOADERS[extname(path)] ?? 'ts' };
      });
    },
  };
}

/** Returns the function that replaces `import.meta` in the bundled modules of a system in this folder. */
export function metaOf(folder: string): (name: string) => Pick<ImportMeta, 'url' | 'dirname' | 'filename'> {
  return (name) => {
    const filename = resolve(folder, name);
    return { url: pathToFileURL(filename).href, dirname: dirname(filename), filename };
  };
}
