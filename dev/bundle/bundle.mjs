import { readFileSync, readdirSync, existsSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { asScript } from './as-script.mjs';
import { compacted } from './compacted.mjs';
import { instrumentedSources } from './coverage.mjs';
import { descriptionOf, mutating } from './mutate.mjs';

/** The absolute path of the repository's root folder. */
export const ROOT = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** The modules that determine a run. A change in one of them can change the run of a seed. */
const CODE_MODULES = [
  'core',
  'sim',
  'scenarios',
  'platform',
  'extensions/programs',
  'extensions/check/experiments',
];

/** The other modules that a bundle can contain. */
const OTHER_MODULES = ['reports', 'exports', 'runner', 'cli', 'extensions', 'dev/bench'];

/**
 * Whether a folder is excluded from bundles: run output, and test helpers other than those that the benchmark
 * uses.
 */
const isLeftOut = (/** @type {string} */ folder) =>
  (folder.endsWith('/testing') && folder !== 'extensions/live/testing') || folder === 'reports/out';

/** The file with the esbuild options for the HTML viewer. */
const VIEWER = 'reports/page/viewer-build.json';

/**
 * Packages that stay external to a bundle, because they load files relative to themselves or, like BullMQ,
 * are optional.
 */
const IMPORTED = ['bullmq', 'esbuild', 'piscina', 'playwright-core'];

/** Every command imports this module, and few of them bundle, so zlib is loaded on demand. */
const gzipSync = (/** @type {string} */ text) => process.getBuiltinModule('node:zlib').gzipSync(text);

/**
 * An output file.
 *
 * @typedef {{ path: string, contents: string | Uint8Array }} Output
 */

/** Returns all source files that a bundle can contain, as paths from the root. */
export function allSources() {
  const folders = [...CODE_MODULES.filter((folder) => !folder.startsWith('extensions/')), ...OTHER_MODULES];
  return folders.flatMap(sourcesOf);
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
 * Bundles an entry point in memory, without `core/`. All variants of the bundle share these scripts. Code that
 * is reached only through `import()` goes into chunks, which are loaded on demand.
 *
 * @param {string} main the entry's source file, as a path from the root
 * @param {object} setting
 * @param {string} setting.file the absolute path with which the names of the scripts begin
 * @param {'few' | 'all'} setting.imported the packages that stay external: all, or those in {@link IMPORTED}
 * @param {boolean} [setting.isInstalled] whether messages name the commands of an installed package
 * @param {ReadonlyMap<string, string>} [setting.patched] sources that replace files, by path from the root
 */
export function sharedScripts(main, { file, imported, isInstalled = false, patched = new Map() }) {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  return scriptsOf(main, file, imported !== 'all', {
    entryPoints: [
      { in: main, out: basename(file) },
      { in: 'runner/coverage/built-in-probes.ts', out: `${basename(file)}.probes` },
    ],
    splitting: true,
    chunkNames: `${basename(file)}.chunks/[hash]`,
    external: [join(ROOT, 'core/*'), ...IMPORTED],
    ...(imported === 'all' && { packages: 'external' }),
    plugins: [withViewer(), mutating(patched)],
    define: {
      'import.meta': 'lockstep_import_meta',
      __LOCKSTEP_CODE_DIGEST__: 'lockstep_variant.codeDigest',
      __LOCKSTEP_PROGRAM_DIGEST__: 'lockstep_variant.programDigest',
      __LOCKSTEP_MUTANT__: 'lockstep_variant.mutant',
      __LOCKSTEP_CODE_POINTS__: 'lockstep_variant.codePoints',
      __LOCKSTEP_VERSION__: JSON.stringify(version),
      ...(isInstalled ? { __LOCKSTEP_INSTALLED__: 'true' } : {}),
    },
  });
}

/**
 * Bundles a variant in memory: `core/` as it is, with a known bug, or with probes. That takes a fraction of
 * the time and space of the shared scripts.
 *
 * @param {object} setting
 * @param {string} setting.file the absolute path of the variant
 * @param {string} [setting.shared] the `file` of {@link sharedScripts}, in the same folder. Default: `file`.
 * @param {ReadonlyMap<string, string>} [setting.patched] sources that replace files, by path from the root
 * @param {string} [setting.mutant] the id of the known bug that has patched them
 * @param {boolean} [setting.coverage] whether the built-in system's code gets probes
 * @param {boolean} [setting.isInstalled] whether it is for the package, which has no source files
 * @returns {Promise<Output[]>} the script, its source map, and the module that Node imports. Write them last,
 *   and in this order, so that the module never exists without the others.
 */
export async function variantScripts({
  file,
  shared = file,
  patched = new Map(),
  mutant,
  coverage = false,
  isInstalled = false,
}) {
  const description = mutant === undefined ? [] : descriptionOf(mutant);
  const probes = `./${basename(shared)}.probes.js`;
  const instrumented = coverage ? await instrumentedSources(ROOT, patched, probes) : null;
  const modules = sourcesOf('core');
  const contents = [
    ...modules.map((path, i) => `import * as module${i} from './${path}';`),
    `export default { ${modules.map((path, i) => `'${path}': module${i}`).join(', ')} };`,
  ].join('\n');
  const scripts = await scriptsOf('core', file, !(isInstalled && coverage), {
    stdin: { contents, resolveDir: ROOT },
    outfile: `${file}.core.js`,
    external: ['*.probes.js'],
    // A debugger shows these, because the installed package has no sources.
    sourcesContent: !coverage,
    plugins: [mutating(instrumented?.sources ?? patched)],
  });
  /** @type {import('../../cli/load-bundle.mjs').Variant} */
  const variant = {
    entry: `${basename(shared)}.js`,
    codeDigest: codeDigest(description),
    programDigest: digestOf([...allSources(), ...description]),
    ...(mutant !== undefined && { mutant }),
    ...(instrumented && { codePoints: gzipSync(JSON.stringify(instrumented.points)).toString('base64') }),
  };
  // Bundles are one folder below the root.
  const module = `import { loadBundle } from '../cli/load-bundle.mjs';
export default await loadBundle(import.meta, ${JSON.stringify(variant)});
`;
  return [...scripts, { path: file, contents: module }];
}

/**
 * Runs esbuild, and returns its output as scripts with source maps.
 *
 * @param {string} what is bundled, for the error message
 * @param {string} file the absolute path of the variant
 * @param {boolean} isForDebuggers false if a debugger has no sources to show. The maps then serve only stack traces,
 *   so they are compressed, and the scripts lose their comments and indentation.
 * @param {import('esbuild').BuildOptions} options
 * @returns {Promise<Output[]>}
 */
async function scriptsOf(what, file, isForDebuggers, options) {
  const esbuild = await import('esbuild');
  const result = await esbuild
    .build({
      sourcesContent: false,
      ...options,
      ...(options.outfile === undefined && { outdir: dirname(file) }),
      absWorkingDir: ROOT,
      write: false,
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: 'node26',
      sourcemap: 'external',
      metafile: true,
      // A script with a code cache cannot use dynamic imports.
      supported: { 'dynamic-import': false },
      legalComments: 'none',
      logLevel: 'silent',
      banner: { js: "'use strict';" },
    })
    .catch(async (/** @type {import('esbuild').BuildFailure} */ failure) => {
      const messages = await esbuild.formatMessages(failure.errors ?? [], { kind: 'error', color: false });
      const error = new Error(`${what} does not bundle:\n\n${messages.join('') || failure.message}`);
      error.stack = error.message; // the stack trace within esbuild is of no use
      throw error;
    });
  const outputs = new Map(
    Object.entries(result.metafile.outputs).map(([path, output]) => [resolve(ROOT, path), output]),
  );
  const texts = new Map(result.outputFiles.map(({ path, text }) => [path, text]));
  const files = [...texts].map(async ([path, text]) => {
    if (path.endsWith('.map')) return [];
    const [output, map] = [outputs.get(path), texts.get(`${path}.map`)];
    if (output === undefined || map === undefined)
      throw new Error(`esbuild did not describe its output ${path}`);
    const script = asScript(text, output, path === `${file}.js`);
    if (isForDebuggers)
      return [
        { path: `${path}.map`, contents: map },
        { path, contents: `${script}//# sourceMappingURL=${basename(path)}.map\n` },
      ];
    const small = await compacted(script, map);
    return [
      { path: `${path}.map.gz`, contents: gzipSync(small.map) },
      { path, contents: small.script },
    ];
  });
  return (await Promise.all(files)).flat();
}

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
export function sourcesOf(folder) {
  if (!existsSync(`${ROOT}/${folder}`)) return [];
  return readdirSync(`${ROOT}/${folder}`, { withFileTypes: true })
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
