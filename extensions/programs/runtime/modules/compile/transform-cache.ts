import { createHash } from 'node:crypto';
import {
  appendFileSync,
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
import { threadId } from 'node:worker_threads';
import { allGlobalNames } from './global-names.ts';
import type { TransformedModule } from './transformed-module.ts';

/** The entries of another version of Lockstep or Node are deleted after this time without additions. */
const MAX_AGE_MS = 7 * 24 * 3600 * 1000;

/**
 * The name of the file that holds all short cache entries, one per line. Most modules need no rewriting, and
 * one file is quicker to read than thousands.
 */
const SHORT_ENTRIES = 'short-entries';
const MAX_SHORT_CHARS = 1000;

/** A hash for cache keys and digests, in hexadecimal. */
export function sha1(text: string): string {
  return createHash('sha1').update(text).digest('hex');
}

let version: string | undefined;

/**
 * Returns the cache's version, which changes with the Node version and with the files that hold this
 * compiler, whether they are sources or a bundle.
 */
function cacheVersion(): string {
  const folder = import.meta.dirname;
  const code = (): string[] => readdirSync(folder).filter((name) => /\.[jt]s$/.test(name));
  const changedAt = (name: string): unknown =>
    statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs;
  return (version ??= sha1(
    `${process.version} ${allGlobalNames().join()} ${folder} ${code().map(changedAt).join()}`,
  ).slice(0, 12));
}

/** Transformed modules on disk, by a hash of their text and settings. It is only an optimization: every failure is a miss. */
export class TransformCache {
  private readonly parent: string;
  private readonly folder: string;
  private isPrepared = false;
  /** The JSON of each short entry, by key; null until the file has been read. */
  private shortEntries: ReadonlyMap<string, string> | null = null;

  /** @param packageFolder the project's `node_modules` folder in which the cache is stored */
  constructor(packageFolder: string) {
    this.parent = join(packageFolder, '.cache/lockstep/modules');
    this.folder = join(this.parent, cacheVersion());
  }

  get(key: string): TransformedModule | null {
    try {
      this.shortEntries ??= this.readShortEntries();
      return JSON.parse(
        this.shortEntries.get(key) ?? readFileSync(join(this.folder, key), 'utf8'),
      ) as TransformedModule;
    } catch {
      return null;
    }
  }

  set(key: string, module: TransformedModule): void {
    try {
      if (!this.isPrepared) this.prepare();
      const json = JSON.stringify(module);
      if (json.length <= MAX_SHORT_CHARS) {
        // A truncated line is invalid JSON, and the leading newline keeps it from corrupting the next entry.
        appendFileSync(join(this.folder, SHORT_ENTRIES), `\n${key} ${json}`);
        return;
      }
      // Other threads and processes must never read half an entry.
      const partial = join(this.folder, `${key}.${process.pid}.${threadId}`);
      writeFileSync(partial, json);
      renameSync(partial, join(this.folder, key));
    } catch {
      // The folder is read-only, or the disk is full.
    }
  }

  private readShortEntries(): ReadonlyMap<string, string> {
    const file = join(this.folder, SHORT_ENTRIES);
    const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
    return new Map(
      lines.map((line) => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]),
    );
  }

  private prepare(): void {
    this.isPrepared = true;
    if (mkdirSync(this.folder, { recursive: true }) === undefined) return;
    const now = statSync(this.folder).mtimeMs;
    for (const other of readdirSync(this.parent).map((name) => join(this.parent, name)))
      if (now - statSync(other).mtimeMs > MAX_AGE_MS) rmSync(other, { recursive: true, force: true });
  }
}
