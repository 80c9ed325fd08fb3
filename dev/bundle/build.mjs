import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT, allSources, digestOf, sharedScripts, sourcesOf, variantScripts } from './bundle.mjs';
import { descriptionOf, mutatedSources } from './mutate.mjs';

/**
 * Bundles an entry point of a checkout in two parts, `core/` and the rest, each on first use and whenever one of its
 * source files has changed. A stamp file, build/<part>.json, records a fingerprint of the sources' sizes and
 * timestamps, so an unchanged tree costs one stat per file. If the fingerprint differs, the contents decide: a part
 * is named after their digest, build/<part>-<digest>.mjs.
 */

/** The main source file of each bundled command, by entry name. */
const ENTRIES = new Map([
  ['sim', 'cli/main.ts'],
  ['bench', 'dev/bench/run-benchmark.ts'],
  ['compare', 'cli/compare/compare-status.ts'],
  ['campaigns', '.ci/run-campaigns.ts'],
]);

/** The files other than sources that affect a bundle. */
const SETTINGS = [
  'package.json',
  'package-lock.json',
  'dev/bundle/as-script.mjs',
  'dev/bundle/build.mjs',
  'dev/bundle/bundle.mjs',
  'dev/bundle/coverage.mjs',
  'dev/bundle/mutate.mjs',
];

/** The number of old bundles that are kept for each entry, because running processes may still use them. */
const BUNDLES_KEPT = 4;

/** A bundle younger than this is never removed: a process may be about to load it. */
const PRUNE_AGE_MS = 10 * 60 * 1000;

const BUILD = join(ROOT, 'build');

/** The error codes for a folder that is read-only or belongs to another user. */
const UNWRITABLE = ['EROFS', 'EACCES', 'EPERM'];

/**
 * Returns the URL of an entry's bundle, and rebuilds it first if the sources have changed. With `mutant`, the
 * bundle contains that known bug. For an unknown id, the ordinary bundle is returned, and its command reports
 * the error. With `coverage`, the built-in system's code has probes.
 *
 * @param {string} entry
 * @param {string} [mutant]
 * @param {boolean} [coverage]
 * @returns {Promise<string>}
 * @throws {Error} if bundling fails, the mutant does not apply, or a required bundle cannot be written
 */
export async function bundleOf(entry, mutant, coverage = false) {
  const patched = mutant === undefined ? null : mutatedSources(mutant);
  const bug = patched === null ? undefined : { mutant: String(mutant), patched };
  const shared = await sharedScriptsOf(entry, bug);
  const name = [entry, ...(bug ? [bug.mutant] : []), ...(coverage ? ['coverage'] : [])].join('+');
  // The name of the shared scripts stands for all other sources, as they were when those scripts were built.
  const made = [`build/${basename(shared)}`, ...sourcesOf('core'), ...(bug ? descriptionOf(bug.mutant) : [])];
  const variant = await cached(entry, name, made, (file) =>
    variantScripts({ file, shared, coverage, ...bug }),
  );
  return pathToFileURL(variant).href;
}

/**
 * Returns the path that names the scripts with all of an entry's code except `core/`, and rebuilds them first if
 * their sources have changed. They and their code caches outlive a change of `core/`.
 *
 * @param {string} entry
 * @param {{ mutant: string, patched: ReadonlyMap<string, string> }} [bug] one outside `core/` gets its own scripts
 */
export async function sharedScriptsOf(entry, bug) {
  const main = ENTRIES.get(entry);
  if (main === undefined) throw new Error(`no entry '${entry}': ${[...ENTRIES.keys()].join(' or ')}`);
  const isShared = (/** @type {string} */ path) => !path.startsWith('core/');
  const own = bug?.patched.keys().some(isShared) ? bug : undefined;
  const sources = [...new Set([...allSources().filter(isShared), main]), ...SETTINGS];
  const name = own ? `${entry}.shared+${own.mutant}` : `${entry}.shared`;
  return cached(entry, name, [...sources, ...(own ? descriptionOf(own.mutant) : [])], async (file) => [
    ...(await sharedScripts(main, { file, imported: 'few', ...own })),
    { path: file, contents: '// The scripts with this name are complete.\n' },
  ]);
}

/**
 * Returns the path of a bundle, and builds it first unless it exists for these contents of its files.
 *
 * @param {string} entry
 * @param {string} name
 * @param {readonly string[]} made the files that it is made from, as paths from the root
 * @param {(file: string) => Promise<import('./bundle.mjs').Output[]>} build
 */
async function cached(entry, name, made, build) {
  const fingerprint = fingerprintOf(made);
  const stampFile = join(BUILD, `${name}.json`);
  const stamp = readStamp(stampFile);
  if (stamp?.fingerprint === fingerprint && existsSync(join(BUILD, stamp.bundle))) {
    return join(BUILD, stamp.bundle);
  }
  const bundle = `${name}-${digestOf(made)}.mjs`;
  const file = join(BUILD, bundle);
  const isThere = existsSync(file);
  try {
    mkdirSync(BUILD, { recursive: true });
    if (!isThere) {
      accessSync(BUILD, constants.W_OK);
      for (const { path, contents } of await build(file)) writeAtomically(path, contents);
    }
    // If a source changed during the build, the earlier fingerprint no longer matches, and the next use
    // rebuilds.
    writeAtomically(stampFile, JSON.stringify({ fingerprint, bundle }));
    // The variants with known bugs or probes count together.
    prune(`${name}-`.replace(/\+.*/, '+'), bundle);
  } catch (error) {
    const { code = '' } = /** @type {NodeJS.ErrnoException} */ (error);
    if (!UNWRITABLE.includes(code)) throw error;
    // The stamp is only a cache, so an existing bundle is usable without it.
    if (!isThere) throw unwritable(entry, code);
  }
  return file;
}

/**
 * @param {string} entry
 * @param {string} code
 */
function unwritable(entry, code) {
  const error = new Error(
    `${BUILD} cannot be written (${code}), and there is no bundle of these sources in it yet.\n` +
      `Make the folder writable, or run 'npm ci' here as a user who may write to it: that builds the bundle for 'npm run sim'.`,
  );
  error.name = `cannot bundle ${entry}`;
  error.stack = error.message;
  return error;
}

/** @param {readonly string[]} paths */
function fingerprintOf(paths) {
  const figures = new Float64Array(3 * paths.length);
  paths.forEach((path, at) => {
    const { size, mtimeMs, ctimeMs } = statSync(`${ROOT}/${path}`);
    figures.set([size, mtimeMs, ctimeMs], 3 * at);
  });
  return createHash('sha256').update(paths.join('\n')).update(figures).digest('hex');
}

/**
 * @param {string} file
 * @returns {{ fingerprint: string, bundle: string } | undefined}
 */
function readStamp(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined; // a missing or damaged stamp is rewritten
  }
}

/**
 * Writes a file below build/ atomically, even if several processes write it concurrently.
 *
 * @param {string} file
 * @param {string | Uint8Array} content
 */
function writeAtomically(file, content) {
  mkdirSync(dirname(file), { recursive: true });
  const unfinished = join(BUILD, `${basename(file)}.${process.pid}.tmp`);
  writeFileSync(unfinished, content);
  renameSync(unfinished, file);
}

/**
 * Removes obsolete bundles, and the temporary files of builds that were killed.
 *
 * @param {string} prefix only bundles whose names have this prefix are considered
 * @param {string} current
 */
function prune(prefix, current) {
  const files = readdirSync(BUILD).filter((name) => name.startsWith(prefix) || name.endsWith('.tmp'));
  const aged = files.map((name) => ({ name, mtimeMs: modified(join(BUILD, name)) }));
  const old = aged.filter(({ mtimeMs }) => Date.now() - mtimeMs > PRUNE_AGE_MS);
  const bundles = old.filter(({ name }) => name.endsWith('.mjs') && name !== current);
  const superfluous = bundles.sort((a, b) => b.mtimeMs - a.mtimeMs).slice(BUNDLES_KEPT);
  const unfinished = old.filter(({ name }) => name.endsWith('.tmp'));
  for (const { name } of [...superfluous, ...unfinished]) {
    // Also remove the bundle's scripts, source maps and code caches.
    for (const each of files.filter((file) => file.startsWith(name)))
      rmSync(join(BUILD, each), { recursive: true, force: true });
  }
}

/** @param {string} file */
function modified(file) {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Infinity;
}
