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
 * Runs a bundle with the code that V8 has compiled for it in earlier processes. The bundle NAME.mjs only calls this: its code is the
 * script NAME.mjs.js, since Node 20 keeps no compiled code of modules. The cache is NAME.mjs.TAG.cache, one for each version and
 * setting of V8. It only saves time: one that is missing, damaged or of other code is not used, and none is written where that fails.
 */

/** V8 compiles a function when it is first called. After so many milliseconds, a command has called most of those that it will. */
const COMPLETE_MS = 2000;

/** A cache begins with a digest of the script and of all that follows, and with how long its process had run. */
const DIGEST_BYTES = 20;
const HEAD_BYTES = DIGEST_BYTES + 2;

/**
 * @param {ImportMeta} meta that of the bundle
 * @returns {Promise<unknown>} its default export
 */
export async function loadBundle(meta) {
  const start = performance.now();
  const bundle = fileURLToPath(meta.url);
  const filename = `${bundle}.js`;
  const source = readFileSync(filename);
  const found = cacheOf(bundle, source);
  const script = new Script(source.toString(), { filename, cachedData: found?.code });
  let keptMs = found === null || script.cachedDataRejected === true ? 0 : found.ranMs;
  // What has run twice as long has compiled more: so the cache of `--help` gives way to that of a run.
  const keep = () => {
    const ranMs = Math.min(Math.ceil(performance.now() - start), COMPLETE_MS);
    if (keptMs === COMPLETE_MS || ranMs < Math.min(2 * keptMs, COMPLETE_MS)) return;
    keptMs = ranMs;
    writeCache(bundle, source, script, ranMs);
  };
  process.on('exit', keep);
  setTimeout(keep, COMPLETE_MS).unref();
  showSourcesInStacks(filename, `${bundle}.map`);
  /** @type {unknown} */
  const exported = await script.runInThisContext()(meta, createRequire(meta.url), defaultOf);
  if (typeof exported !== 'function') return exported;
  // A thread of a campaign has neither an exit nor timers: it only does tasks.
  return async (/** @type {unknown} */ task) => {
    /** @type {unknown} */
    const answer = await exported(task);
    keep();
    return answer;
  };
}

/** @param {{ __esModule?: boolean, default?: unknown }} module */
function defaultOf(module) {
  return module.__esModule === true && 'default' in module ? module.default : module;
}

/** @param {string} bundle */
function cacheFile(bundle) {
  const name = `${bundle}.${cachedDataVersionTag()}.cache`;
  // An installed package is never changed.
  const at = name.indexOf(`${sep}node_modules${sep}`);
  return at < 0 ? name : join(name.slice(0, at), 'node_modules/.cache/lockstep', basename(name));
}

/**
 * V8 itself compares only the length of the script, and trusts the data.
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
 * @param {string} bundle
 * @param {Buffer} source
 */
function cacheOf(bundle, source) {
  try {
    const cache = readFileSync(cacheFile(bundle));
    if (!digestOf(source, cache).equals(cache.subarray(0, DIGEST_BYTES))) return null;
    return { ranMs: cache.readUInt16LE(DIGEST_BYTES), code: cache.subarray(HEAD_BYTES) };
  } catch {
    return null;
  }
}

/**
 * @param {string} bundle
 * @param {Buffer} source
 * @param {Script} script
 * @param {number} ranMs
 */
function writeCache(bundle, source, script, ranMs) {
  const file = cacheFile(bundle);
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
