import { readFileSync, readdirSync, existsSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { asScript } from './as-script.mjs';
import { instrumentedSources } from './coverage.mjs';
import { descriptionOf, mutating } from './mutate.mjs';

/** The absolute path of the repository's root folder. */
export const ROOT = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** The modules that determine a run. A change in one of them can change the run of a seed. */
const CODE_MODULES = ['core', 'sim', 'programs', 'scenarios', 'experiments'];

/** The other modules that a bundle can contain. */
const OTHER_MODULES = ['live', 'reports', 'exports', 'runner', 'check', 'cli', 'dev/bench'];

/**
 * Whether a folder is excluded from bundles: run output, and test helpers other than those that the benchmark
 * uses.
 */
const isLeftOut = (/** @type {string} */ folder) =>
  (folder.endsWith('/testing') && folder !== 'live/testing') || folder === 'reports/out';

/** The file with the esbuild options for the HTML viewer. */
const VIEWER = 'reports/page/viewer-build.json';

/**
 * Packages that stay external to a bundle, because they load files relative to themselves or, like BullMQ,
 * are optional.
 */
const IMPORTED = ['bullmq', 'esbuild', 'piscina', 'playwright-core'];

/**
 * A known bug in the bundle: its id, and the sources that it changes, by path from the root.
 *
 * @typedef {{ id: string, sources: ReadonlyMap<string, string> }} Mutant
 */

/**
 * The settings that differ between a checkout's bundle and the package's bundle.
 *
 * @typedef {object} Setting
 * @property {string} file the absolute path of the bundle
 * @property {string} [sharesChunksWith] a bundle in the same folder. Chunks that both have are stored once.
 * @property {Mutant | null} mutant
 * @property {boolean} [coverage] whether the built-in system's code gets probes. Default: false.
 * @property {'few' | 'all'} imported the packages that stay external: all, or only those in {@link IMPORTED}
 * @property {string} [command] the command's name in messages. Default: the command of a checkout.
 */

/** Returns all source files that a bundle can contain, as paths from the root. */
export function allSources() {
  return [...new Set([...CODE_MODULES, ...OTHER_MODULES].flatMap(sourcesOf))];
}

/**
 * Returns the digest of the code that determines a run. Both the CLI and the gates use it.
 *
 * @param {readonly string[]} mutantFiles the file of the applied known bug, if any, as a path from the root
 */
export function codeDigest(mutantFiles = []) {
  return digestOf([...CODE_MODULES.flatMap(sourcesOf), ...mutantFiles]);
}

/**
 * Bundles an entry point in memory. Code that is reached only through `import()` goes into chunks, which are
 * loaded on demand.
 *
 * @param {string} main the entry's source file, as a path from the root
 * @param {Setting} setting
 * @returns {Promise<{ path: string, contents: string }[]>} the scripts, their source maps, and the module that
 *   loads them. Write them in this order, so that the module never exists without the others.
 */
export async function bundled(main, { file, sharesChunksWith, mutant, coverage = false, imported, command }) {
  const esbuild = await import('esbuild');
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const description = mutant === null ? [] : descriptionOf(mutant.id);
  const patched = mutant?.sources ?? new Map();
  const instrumented = coverage ? await instrumentedSources(ROOT, patched) : null;
  const result = await esbuild
    .build({
      absWorkingDir: ROOT,
      entryPoints: [{ in: main, out: basename(file) }],
      outdir: dirname(file),
      splitting: true,
      chunkNames: `${basename(sharesChunksWith ?? file)}.chunks/[hash]`,
      write: false,
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: 'node20.19',
      sourcemap: 'external',
      metafile: true,
      // A script with a code cache cannot use dynamic imports.
      supported: { 'dynamic-import': false },
      sourcesContent: false,
      legalComments: 'none',
      ...(imported === 'all' ? { packages: 'external' } : { external: IMPORTED }),
      logLevel: 'silent',
      banner: { js: "'use strict';" },
      plugins: [withViewer(), mutating(instrumented?.sources ?? patched)],
      define: {
        'import.meta': 'lockstep_import_meta',
        __LOCKSTEP_CODE_DIGEST__: JSON.stringify(codeDigest(description)),
        __LOCKSTEP_PROGRAM_DIGEST__: JSON.stringify(digestOf([...allSources(), ...description])),
        __LOCKSTEP_VERSION__: JSON.stringify(version),
        ...(mutant === null ? {} : { __LOCKSTEP_MUTANT__: JSON.stringify(mutant.id) }),
        ...(instrumented && {
          __LOCKSTEP_CODE_POINTS__: JSON.stringify(JSON.stringify(instrumented.points)),
        }),
        ...(command === undefined ? {} : { __LOCKSTEP_COMMAND__: JSON.stringify(command) }),
      },
    })
    .catch(async (/** @type {import('esbuild').BuildFailure} */ failure) => {
      const messages = await esbuild.formatMessages(failure.errors ?? [], { kind: 'error', color: false });
      const error = new Error(`${main} does not bundle:\n\n${messages.join('') || failure.message}`);
      error.stack = error.message; // the stack trace within esbuild is of no use
      throw error;
    });
  const outputs = new Map(
    Object.entries(result.metafile.outputs).map(([path, output]) => [resolve(ROOT, path), output]),
  );
  const files = result.outputFiles.map(({ path, text }) => {
    const output = outputs.get(path);
    if (output === undefined) throw new Error(`esbuild did not describe its output ${path}`);
    return { path, contents: path.endsWith('.map') ? text : asScript(text, output, path === `${file}.js`) };
  });
  return [...files, { path: file, contents: MODULE }];
}

/**
 * The source of the small module that Node imports to load a bundle. Bundles are one folder below the root.
 */
const MODULE = `import { loadBundle } from '../cli/load-bundle.mjs';
export default await loadBundle(import.meta);
`;

/** Bundles the viewer, the browser script that is embedded in HTML reports, and returns its code. */
export async function viewerCode() {
  const { build } = await import('esbuild');
  const options = JSON.parse(readFileSync(join(ROOT, VIEWER), 'utf8'));
  const { outputFiles } = await build({ ...options, absWorkingDir: ROOT, write: false });
  return outputFiles?.map(({ text }) => text).join('') ?? '';
}

/**
 * Returns a digest of the files' paths and contents, as 16 hexadecimal digits.
 *
 * @param {readonly string[]} paths from the root
 */
export function digestOf(paths) {
  const hash = createHash('sha256');
  for (const path of paths) {
    const content = readFileSync(join(ROOT, path));
    hash.update(`${path} ${content.length}\n`).update(content);
  }
  return hash.digest('hex').slice(0, 16);
}

/**
 * Returns the source files in a folder, without tests and test helpers, as sorted paths from the root.
 *
 * @param {string} folder
 * @returns {string[]}
 */
function sourcesOf(folder) {
  if (!existsSync(join(ROOT, folder))) return [];
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((item) => {
      const path = `${folder}/${item.name}`;
      if (item.isDirectory()) return isLeftOut(path) ? [] : sourcesOf(path);
      return /\.(tsx?|css)$|^reports\/.*\.json$/.test(path) && !path.endsWith('.test.ts') ? [path] : [];
    });
}

/**
 * Returns an esbuild plugin that embeds the viewer's code in the bundle as a string.
 *
 * @returns {import('esbuild').Plugin}
 */
function withViewer() {
  return {
    name: 'viewer',
    setup({ onLoad }) {
      onLoad({ filter: /[\\/]runner[\\/]run[\\/]viewer-code\.ts$/ }, async () => ({
        contents: `const code = ${JSON.stringify(await viewerCode())};\nexport const viewerCode = async () => code;`,
        loader: 'js',
      }));
    },
  };
}
