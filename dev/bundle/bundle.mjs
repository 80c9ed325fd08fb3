import { readFileSync, readdirSync, existsSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { descriptionOf } from './mutate.mjs';

/** The top folder. */
export const ROOT = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** What a run is made of: a change here may change what a seed does. */
const CODE_MODULES = ['core', 'sim', 'programs', 'scenarios', 'check/experiment'];

/** What a bundle may hold besides. */
const OTHER_MODULES = ['live', 'reports', 'exports', 'runner', 'check', 'cli', 'dev/bench'];

/** What no bundle holds: helpers of tests, but for those that the benchmark uses as well, and what runs have written. */
const isLeftOut = (/** @type {string} */ folder) =>
  (folder.endsWith('/testing') && folder !== 'live/testing') || folder === 'reports/out';

/** How the viewer is bundled. */
const VIEWER = 'reports/page/viewer-build.json';

/** Packages that a bundle does not hold: they look for files beside themselves, or need not be installed, as BullMQ. */
const IMPORTED = ['bullmq', 'esbuild', 'piscina', 'playwright-core'];

/**
 * A known bug in the bundle: its id, and the sources that it changes, by path from the root.
 *
 * @typedef {{ id: string, sources: ReadonlyMap<string, string> }} Mutant
 */

/**
 * What differs between the bundle of a checkout and that of the package.
 *
 * @typedef {object} Setting
 * @property {string} file where the bundle will be, as an absolute path
 * @property {Mutant | null} mutant
 * @property {'few' | 'all'} imported packages that it imports when it runs: all, or the few of {@link IMPORTED}
 * @property {string} [command] how the command is called; absent: as in a checkout
 */

/** All sources that a bundle may hold, as sorted paths from the root. */
export function allSources() {
  return [...new Set([...CODE_MODULES, ...OTHER_MODULES].flatMap(sourcesOf))];
}

/**
 * The digest of the code that decides a run. The command and the gates both use it.
 *
 * @param {readonly string[]} mutantFiles the description of a known bug in the code, as paths from the root
 */
export function codeDigest(mutantFiles = []) {
  return digestOf([...CODE_MODULES.flatMap(sourcesOf), ...mutantFiles]);
}

/**
 * Bundles an entry in memory.
 *
 * @param {string} main the source file to begin with, as a path from the root
 * @param {Setting} setting
 * @returns {Promise<{ path: string, contents: string }[]>} the bundle's map, its script and the bundle, in the order in
 *   which they are to be written: a bundle never appears without the others
 */
export async function bundled(main, { file, mutant, imported, command }) {
  const esbuild = await import('esbuild');
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const description = mutant === null ? [] : descriptionOf(mutant.id);
  const result = await esbuild
    .build({
      absWorkingDir: ROOT,
      entryPoints: [main],
      outfile: file,
      write: false,
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: 'node20.19',
      sourcemap: 'external',
      metafile: true,
      // A script whose compiled code is kept cannot import.
      supported: { 'dynamic-import': false },
      sourcesContent: false,
      legalComments: 'none',
      ...(imported === 'all' ? { packages: 'external' } : { external: IMPORTED }),
      logLevel: 'silent',
      banner: { js: "(async function (lockstep_import_meta, require, lockstep_default) { 'use strict';" },
      plugins: [withViewer(), ...(mutant === null ? [] : [mutating(mutant.sources)])],
      define: {
        'import.meta': 'lockstep_import_meta',
        __LOCKSTEP_CODE_DIGEST__: JSON.stringify(codeDigest(description)),
        __LOCKSTEP_PROGRAM_DIGEST__: JSON.stringify(digestOf([...allSources(), ...description])),
        __LOCKSTEP_VERSION__: JSON.stringify(version),
        ...(mutant === null ? {} : { __LOCKSTEP_MUTANT__: JSON.stringify(mutant.id) }),
        ...(command === undefined ? {} : { __LOCKSTEP_COMMAND__: JSON.stringify(command) }),
      },
    })
    .catch(async (/** @type {import('esbuild').BuildFailure} */ failure) => {
      const messages = await esbuild.formatMessages(failure.errors ?? [], { kind: 'error', color: false });
      const error = new Error(`${main} does not bundle:\n\n${messages.join('') || failure.message}`);
      error.stack = error.message; // the path into esbuild does not help
      throw error;
    });
  const textOf = (/** @type {string} */ path) =>
    result.outputFiles.find((each) => each.path === path)?.text ?? '';
  const imports = Object.values(result.metafile.outputs).flatMap((output) => output.imports);
  const statements = imports.filter(({ kind }) => kind === 'import-statement').length;
  return [
    { path: `${file}.map`, contents: textOf(`${file}.map`) },
    { path: `${file}.js`, contents: asScript(textOf(file), statements) },
    { path: file, contents: MODULE },
  ];
}

/** What Node imports. Bundles lie one folder below the root. */
const MODULE = `import { loadBundle } from '../cli/load-bundle.mjs';
export default await loadBundle(import.meta);
`;

/** An import and the export as esbuild writes them. */
const IMPORT = /^import (?:(\w+),? )?(?:\* as (\w+) |(\{[\w\s,$]*\}) )?(?:from )?("[^"]+");$/gm;
const EXPORT = /^export \{\s*(?:(\w+) as default\s*)?\};\n$(?![^])/m;

/**
 * The module as the rest of the function that the banner begins, with every line in its place. Unlike a bundle of CommonJS, it can
 * await at the top level, and keeps the functions of Node that it has imported, whatever users' code puts in their place.
 *
 * @param {string} module
 * @param {number} statements how many imports it has
 */
function asScript(module, statements) {
  let replaced = 0;
  const script = module.replace(IMPORT, (_, first, whole, names, path) => {
    replaced += 1;
    return [
      first === undefined ? '' : `var ${first} = lockstep_default(require(${path}));`,
      whole === undefined ? '' : `var ${whole} = require(${path});`,
      `var ${String(names ?? '{}').replaceAll(' as ', ': ')} = require(${path});`,
    ].join('');
  });
  if (replaced !== statements)
    throw new Error(`the bundle has ${statements} imports, and ${replaced} were found`);
  return `${script.replace(EXPORT, 'return $1;\n')}})\n`;
}

/** The script that shows runs in a browser, for the pages that the command writes. */
export async function viewerCode() {
  const { build } = await import('esbuild');
  const options = JSON.parse(readFileSync(join(ROOT, VIEWER), 'utf8'));
  const { outputFiles } = await build({ ...options, absWorkingDir: ROOT, write: false });
  return outputFiles?.map(({ text }) => text).join('') ?? '';
}

/**
 * 16 hexadecimal digits over the paths and contents of files.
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
 * The source files below a module, as sorted paths from the root; without tests and what only they use.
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
 * Puts the viewer into a bundle that writes pages, as a text.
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

/**
 * Has sources read as a mutant has them.
 *
 * @param {ReadonlyMap<string, string>} sources by path from the root
 * @returns {import('esbuild').Plugin}
 */
function mutating(sources) {
  return {
    name: 'mutating',
    setup({ onLoad }) {
      onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const contents = sources.get(relative(ROOT, path).replaceAll('\\', '/'));
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      });
    },
  };
}
