import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';
import { build } from 'esbuild';
import type { Plugin } from 'esbuild';
import { mutatedSources, mutating, patched } from '../../../dev/bundle/mutate.mjs';
import { CORRECT_CHANGES } from './correct-changes.ts';

const ROOT = new URL('../../../', import.meta.url);
const require = createRequire(import.meta.url);

/** The entry point and options of a bundle. */
export interface BundleEntry {
  /** The source of the entry module, whose exports are returned. */
  readonly contents: string;
  /** The directory from which its imports are resolved. */
  readonly resolveDir: string;
  readonly define?: Readonly<Record<string, string>>;
  readonly plugins?: readonly Plugin[];
}

/** A CommonJS bundle that can be evaluated many times. */
interface Bundle {
  /** The modules that it requires: packages, or paths from this folder. */
  readonly imports: readonly string[];
  evaluate(module: object, load: (path: string) => unknown): void;
}

/** The bundles without `core`, by their entry. All known bugs share them. */
const dependents = new Map<string, Bundle>();

/**
 * Bundles a module with a known bug in `core`, as `--mutant` does, and returns its exports. The bundle shares the
 * simulator and the packages with the running test, because they do not depend on `core`, and V8 has already
 * optimised them. `correct/ID` names a correct change instead.
 */
export async function withBug(mutant: string, entry: BundleEntry): Promise<unknown> {
  const change = CORRECT_CHANGES.find(({ id }) => mutant === `correct/${id}`);
  const sources = change === undefined ? mutatedSources(mutant) : patched(change.patches);
  if (sources === null) throw new Error(`there is no known bug ${mutant}`);
  if ([...sources.keys()].every((path) => path.startsWith('core/'))) return withSources(sources, entry);
  // A bug of the simulator, or of a simulated node, leaves nothing to share.
  return exportsOf(
    await bundled({ ...entry, plugins: [mutating(sources), ...(entry.plugins ?? [])] }, []),
    {},
  );
}

/** Like {@link withBug}, with these texts in place of files of `core`. */
export async function withSources(
  sources: ReadonlyMap<string, string>,
  entry: BundleEntry,
): Promise<unknown> {
  const key = JSON.stringify(entry);
  const dependent = dependents.get(key) ?? (await bundled(entry, ['sim/*', 'core/*']));
  dependents.set(key, dependent);
  const paths = dependent.imports.filter((path) => path.startsWith('../../../core/'));
  const core = await bundled(
    {
      contents: paths.map((path) => `export * as '${path}' from '${path}';`).join('\n'),
      resolveDir: import.meta.dirname,
      plugins: [mutating(sources)],
    },
    ['sim/*'],
  );
  return exportsOf(dependent, await exportsOf(core, {}));
}

async function bundled(entry: BundleEntry, external: readonly string[]): Promise<Bundle> {
  const { contents, resolveDir, define = {}, plugins = [] } = entry;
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
    external: external.map((pattern) => fileURLToPath(new URL(pattern, ROOT))),
    logLevel: 'silent',
    define: { ...define },
    plugins: [...plugins],
  });
  const imports = Object.values(metafile.outputs).flatMap((output) => output.imports.map(({ path }) => path));
  return {
    imports: [...new Set(imports)],
    evaluate: runInThisContext(
      `(module, require) => { ${outputFiles[0]?.text ?? ''}\n}`,
    ) as Bundle['evaluate'],
  };
}

/** Evaluates a bundle. It gets the `replaced` modules, and shares the others with the running test. */
async function exportsOf(
  bundle: Bundle,
  replaced: Record<string, unknown>,
): Promise<Record<string, unknown>> {
  const modules = new Map<string, unknown>();
  for (const path of bundle.imports)
    modules.set(path, replaced[path] ?? (path.startsWith('.') ? await import(path) : require(path)));
  const module = { exports: {} };
  bundle.evaluate(module, (path) => modules.get(path));
  return module.exports;
}
