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
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT, allSources, bundled, digestOf } from './bundle.mjs';
import { descriptionOf, mutatedSources } from './mutate.mjs';

/**
 * Bundles an entry of a checkout on its first use and whenever a source has changed. What a bundle was made from is
 * remembered in a stamp, build/<entry>.json: for each file its size and times, so that an unchanged tree costs a stat per
 * file. Where the times differ, the contents decide: a bundle is named for their digest, build/<entry>-<digest>.mjs.
 */

/** The commands that are bundled, by the name of their entry. */
const ENTRIES = new Map([
  ['sim', 'cli/main.ts'],
  ['bench', 'dev/bench/run-benchmark.ts'],
  ['compare', 'cli/compare/compare-status.ts'],
]);

/** What decides the bundle beside the sources. */
const SETTINGS = [
  'package.json',
  'package-lock.json',
  'dev/bundle/build.mjs',
  'dev/bundle/bundle.mjs',
  'dev/bundle/mutate.mjs',
];

/** This many bundles of an entry are kept, for other checkouts of the same tree that are running. */
const BUNDLES_KEPT = 4;

/** A bundle younger than this is never removed: a process may be about to load it. */
const PRUNE_AGE_MS = 10 * 60 * 1000;

const BUILD = join(ROOT, 'build');

/** What the system says where a folder cannot be written: read-only, or another user's. */
const UNWRITABLE = ['EROFS', 'EACCES', 'EPERM'];

/**
 * The bundle of an entry, as a URL to import; made now if the sources have changed since it was last made. With a mutant
 * it has that known bug in it; where there is none of that name it is an ordinary one, whose command says so.
 *
 * @param {string} entry
 * @param {string} [mutant]
 * @returns {Promise<string>}
 * @throws {Error} if the sources do not bundle, the mutant does not fit them, or a bundle is needed and cannot be written
 */
export async function bundleOf(entry, mutant) {
  const main = ENTRIES.get(entry);
  if (main === undefined) throw new Error(`no entry '${entry}': ${[...ENTRIES.keys()].join(' or ')}`);
  const made = [...allSources(), ...SETTINGS];
  if (mutant !== undefined) made.push(...descriptionOf(mutant));
  const fingerprint = fingerprintOf(made);
  const mutated = mutant === undefined ? null : mutatedSources(mutant);
  const name = mutated === null ? entry : `${entry}+${mutant}`;
  const stampFile = join(BUILD, `${name}.json`);
  const stamp = readStamp(stampFile);
  if (stamp?.fingerprint === fingerprint && existsSync(join(BUILD, stamp.bundle))) {
    return pathToFileURL(join(BUILD, stamp.bundle)).href;
  }
  const bundle = `${name}-${digestOf(made)}.mjs`;
  const file = join(BUILD, bundle);
  const url = pathToFileURL(file).href;
  const isThere = existsSync(file);
  try {
    mkdirSync(BUILD, { recursive: true });
    if (!isThere) {
      accessSync(BUILD, constants.W_OK);
      const bug = mutated === null ? null : { id: String(mutant), sources: mutated };
      for (const { path, contents } of await bundled(main, { file, mutant: bug, imported: 'few' })) {
        writeWhole(path, contents);
      }
    }
    // Should a source have changed meanwhile, the fingerprint taken before no longer fits and the next use builds anew.
    writeWhole(stampFile, JSON.stringify({ fingerprint, bundle }));
    prune(mutated === null ? `${entry}-` : `${entry}+`, bundle);
  } catch (error) {
    const { code = '' } = /** @type {NodeJS.ErrnoException} */ (error);
    if (!UNWRITABLE.includes(code)) throw error;
    // The stamp only saves time.
    if (!isThere) throw unwritable(entry, code);
  }
  return url;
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
  const hash = createHash('sha256').update(process.version);
  for (const path of paths) {
    const { size, mtimeMs, ctimeMs } = statSync(join(ROOT, path));
    hash.update(`\n${path} ${size} ${mtimeMs} ${ctimeMs}`);
  }
  return hash.digest('hex');
}

/**
 * @param {string} file
 * @returns {{ fingerprint: string, bundle: string } | undefined}
 */
function readStamp(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined; // none yet, or damaged: then it is written anew
  }
}

/**
 * Writes a file so that nobody ever sees a part of it, also when several processes write it at once.
 *
 * @param {string} file
 * @param {string | Uint8Array} content
 */
function writeWhole(file, content) {
  const unfinished = `${file}.${process.pid}.tmp`;
  writeFileSync(unfinished, content);
  renameSync(unfinished, file);
}

/**
 * Removes the bundles that are no longer needed, and what builds that were killed have left behind.
 *
 * @param {string} prefix of the names of those that are looked at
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
    // A bundle has a script, a map and caches beside it.
    for (const each of files.filter((file) => file.startsWith(name)))
      rmSync(join(BUILD, each), { force: true });
  }
}

/** @param {string} file */
function modified(file) {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Infinity;
}
