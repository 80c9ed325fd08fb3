import { mkdirSync, mkdtempDisposableSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The function that creates the built-in system's nodes. Code to which it does not lead is not counted. */
const NODES = { module: 'scenarios/nodes/raft-cluster/system.ts', exported: 'raftCluster' };

/** The files whose coverage is measured. `invariant.ts` has only assertions. */
const MEASURED = /^core[\\/](?!.*invariant\.ts$)/;

/**
 * Adds probes to the built-in system's code, for the bundle that `--coverage` runs.
 *
 * @param {string} root the repository's folder
 * @param {ReadonlyMap<string, string>} patched the sources that a known bug changes, by path from the root
 * @param {string} probes the specifier of the script that exports the probes
 * @returns {Promise<{ sources: ReadonlyMap<string, string>, points: unknown }>} all changed sources, by path from the root
 */
export async function instrumentedSources(root, patched, probes) {
  const { instrumentSystem, PROBES } = await loadInstrumenter(root);
  /** @param {string} path */
  const isMeasured = (path) => MEASURED.test(relative(root, path));
  const { sources, points } = await instrumentSystem({
    module: join(root, NODES.module),
    exported: NODES.exported,
    directory: root,
    changed: new Map([...patched].map(([file, text]) => [join(root, file), text])),
    isMeasured,
  });
  const footer = `\nimport { BUILT_IN_PROBES as ${PROBES} } from ${JSON.stringify(probes)};\n`;
  return {
    sources: new Map(
      [...sources].map(([path, text]) => [relative(root, path), isMeasured(path) ? text + footer : text]),
    ),
    points,
  };
}

/**
 * Loads the code that also instruments users' systems. It is TypeScript, so it is bundled first.
 *
 * @param {string} root
 * @returns {Promise<{ PROBES: string, instrumentSystem(system: object): Promise<{ sources: Map<string, string>, points: unknown }> }>}
 */
async function loadInstrumenter(root) {
  const { build } = await import('esbuild');
  mkdirSync(join(root, 'build'), { recursive: true });
  using temporary = mkdtempDisposableSync(join(root, 'build', 'instrumenter-'));
  const folder = temporary.path;
  const outfile = join(folder, 'instrumenter.mjs');
  await build({
    stdin: {
      contents: "export * from './instrument-system.ts'; export * from './probes.ts';",
      resolveDir: join(root, 'runner/coverage'),
    },
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    logLevel: 'silent',
  });
  return await import(pathToFileURL(outfile).href);
}
