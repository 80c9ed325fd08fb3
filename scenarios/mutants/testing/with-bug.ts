import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';
import { build } from 'esbuild';
import type { Plugin } from 'esbuild';
import { mutatedSources, mutating } from '../../../dev/bundle/mutate.mjs';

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

type CommonJsModule = (module: object, require: (path: string) => unknown) => void;

/**
 * Bundles a module with a known bug in `core`, as `--mutant` does, and returns its exports. The bundle shares the
 * simulator and the packages with the running test, because they do not depend on `core`, and V8 has already
 * optimised them.
 */
export async function withBug(mutant: string, entry: BundleEntry): Promise<unknown> {
  const { contents, resolveDir, define = {}, plugins = [] } = entry;
  const sources = mutatedSources(mutant);
  if (sources === null) throw new Error(`there is no known bug ${mutant}`);
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir },
    // The bundle refers to external modules by their paths from this folder.
    absWorkingDir: import.meta.dirname,
    bundle: true,
    write: false,
    metafile: true,
    platform: 'browser',
    format: 'cjs',
    packages: 'external',
    external: [fileURLToPath(new URL('sim/*', ROOT))],
    logLevel: 'silent',
    define: { ...define },
    plugins: [...plugins, mutating(sources)],
  });
  const shared = new Map<string, unknown>();
  for (const { path } of Object.values(metafile.outputs).flatMap(({ imports }) => imports))
    if (!shared.has(path)) shared.set(path, await import(path));
  const evaluate = runInThisContext(
    `(module, require) => { ${outputFiles[0]?.text ?? ''}\n}`,
  ) as CommonJsModule;
  const module = { exports: {} };
  evaluate(module, (path) => shared.get(path));
  return module.exports;
}
