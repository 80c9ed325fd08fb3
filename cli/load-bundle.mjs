import { createHash } from 'node:crypto';
import { accessSync, constants, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';
import { threadId } from 'node:worker_threads';
import { showSourcesInStacks } from './source-stacks.mjs';

/**
 * Runs a bundle with the code that V8 compiled for it in earlier processes.
 *
 * The bundle NAME.mjs only calls this module. Its code is in scripts, because Node gives a program no access to the
 * compiled code of modules: NAME.mjs.core.js has `core/`, and SHARED.js and SHARED.chunks/ have the rest. Variants
 * that differ in `core/`, by an edit, a known bug or probes, share the rest.
 *
 * The cache of a script is SCRIPT.TAG.cache, one for each version and configuration of V8. It only saves time:
 * a cache that is missing, corrupt or outdated is ignored, and so is a failure to write one.
 */

/**
 * What the shared scripts know about the variant that runs them.
 *
 * @typedef {object} Variant
 * @property {string} entry the file name of the first shared script
 * @property {string} codeDigest
 * @property {string} programDigest
 * @property {string} [mutant] the id of its known bug
 * @property {string} [codePoints] the points that its probes record, as gzipped JSON in base64
 */

/** The specifier with which a shared script imports a module of `core/`. It ends with the path from the root. */
const CORE_MODULE = /^\.[./]*(core\/.*)/;

/**
 * The time after which the cache counts as complete. V8 compiles a function on its first call, and by then a
 * command has called most of its functions.
 */
const COMPLETE_MS = 2000;

/**
 * The length of a cache's digest, which covers the script and the rest of the cache. It is followed by how
 * long the writing process had run.
 */
const DIGEST_BYTES = 20;
const HEAD_BYTES = DIGEST_BYTES + 2;

/**
 * Loads and runs a bundle.
 *
 * @param {ImportMeta} meta the bundle's `import.meta`
 * @param {Variant} variant
 * @returns {Promise<unknown>} the bundle's default export
 */
export async function loadBundle(meta, variant) {
  const bundle = fileURLToPath(meta.url);
  const start = performance.now();
  const requirePackage = createRequire(meta.url);
  const showSourcesOf = showSourcesInStacks();
  /** @type {Map<string, unknown>} */
  const exportsByScript = new Map();
  /** @type {((ranMs: number) => void)[]} */
  const cacheUpdates = [];

  /** Runs a script unless it has run, and returns its exports. */
  const load = (/** @type {string} */ filename) => {
    if (!exportsByScript.has(filename)) {
      const { script, updateCache } = compile(filename);
      cacheUpdates.push(updateCache);
      showSourcesOf(filename);
      const require = (/** @type {string} */ name) => requireFrom(dirname(filename), name);
      exportsByScript.set(filename, script.runInThisContext()(meta, require, defaultOf, variant) ?? {});
    }
    return exportsByScript.get(filename);
  };
  /** @type {(folder: string, name: string) => unknown} */
  const requireFrom = (folder, name) => {
    if (!name.startsWith('.')) return requirePackage(name);
    const path = CORE_MODULE.exec(name)?.[1];
    if (path === undefined) return load(join(folder, name));
    return /** @type {{ default: Record<string, unknown> }} */ (load(`${bundle}.core.js`)).default[path];
  };
  const keep = () => {
    const ranMs = Math.min(Math.ceil(performance.now() - start), COMPLETE_MS);
    for (const update of cacheUpdates) update(ranMs);
  };
  process.on('exit', keep);
  setTimeout(keep, COMPLETE_MS).unref();
  const entry = /** @type {{ default?: unknown } | undefined} */ (
    await load(join(dirname(bundle), variant.entry))
  );
  const exported = entry?.default;
  if (typeof exported !== 'function') return exported;
  // A worker thread has no exit event and runs no timers, so the cache is saved after its tasks.
  return async (/** @type {unknown} */ task) => {
    /** @type {unknown} */
    const result = await exported(task);
    keep();
    return result;
  };
}

/**
 * Compiles a script, with its cache if that is valid.
 *
 * @param {string} filename
 */
function compile(filename) {
  const source = readFileSync(filename);
  const found = cacheOf(filename, source);
  const script = new Script(source.toString(), { filename, cachedData: found?.code });
  let keptMs = found === null || script.cachedDataRejected === true ? 0 : found.ranMs;
  // A process that has run twice as long has compiled more, so the cache of a real run replaces that of
  // `--help`.
  const updateCache = (/** @type {number} */ ranMs) => {
    if (keptMs === COMPLETE_MS || ranMs < Math.min(2 * keptMs, COMPLETE_MS)) return;
    keptMs = ranMs;
    writeCache(filename, source, script, ranMs);
  };
  return { script, updateCache };
}

/**
 * Returns the default export of a required module, as an `import` would.
 *
 * @param {{ __esModule?: boolean, default?: unknown }} module
 */
function defaultOf(module) {
  return module.__esModule === true && 'default' in module ? module.default : module;
}

/**
 * Returns the path of a script's cache.
 *
 * @param {string} filename
 */
function cacheFile(filename) {
  const name = `${filename}.${cachedDataVersionTag()}.cache`;
  // Never write into an installed package.
  const at = name.indexOf(`${sep}node_modules${sep}`);
  return at < 0 ? name : join(name.slice(0, at), 'node_modules/.cache/lockstep', basename(name));
}

/**
 * Computes the digest that validates a cache. V8 itself only compares the script's length, and trusts the
 * data.
 *
 * @param {Buffer} source
 * @param {Buffer} cache
 */
function digestOf(source, cache) {
  return createHash('sha1')
    .update(process.version)
    .update(source)
    .update(cache.subarray(DIGEST_BYTES))
    .digest();
}

/**
 * Reads a script's cache, or returns null if it is missing or invalid.
 *
 * @param {string} filename
 * @param {Buffer} source
 */
function cacheOf(filename, source) {
  try {
    const cache = readFileSync(cacheFile(filename));
    if (!digestOf(source, cache).equals(cache.subarray(0, DIGEST_BYTES))) return null;
    return { ranMs: cache.readUInt16LE(DIGEST_BYTES), code: cache.subarray(HEAD_BYTES) };
  } catch {
    return null;
  }
}

/**
 * Writes a script's cache atomically, ignoring any error.
 *
 * @param {string} filename
 * @param {Buffer} source
 * @param {Script} script
 * @param {number} ranMs
 */
function writeCache(filename, source, script, ranMs) {
  const file = cacheFile(filename);
  /** @type {string | null} */
  let unfinished = null;
  try {
    mkdirSync(dirname(file), { recursive: true });
    accessSync(dirname(file), constants.W_OK);
    const cache = Buffer.concat([Buffer.alloc(HEAD_BYTES), script.createCachedData()]);
    cache.writeUInt16LE(ranMs, DIGEST_BYTES);
    digestOf(source, cache).copy(cache);
    unfinished = `${file}.${process.pid}-${threadId}.tmp`;
    writeFileSync(unfinished, cache);
    renameSync(unfinished, file);
  } catch {
    if (unfinished !== null) rmSync(unfinished, { force: true });
  }
}
