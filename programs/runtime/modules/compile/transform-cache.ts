import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { threadId } from 'node:worker_threads';
import { allGlobalNames } from './global-names.ts';
import type { TransformedModule } from './transformed-module.ts';

/** The entries of another version of Lockstep or Node are deleted once none has been added for so long. */
const MAX_AGE_MS = 7 * 24 * 3600 * 1000;

/** A hash for cache keys and digests, in hexadecimal. */
export function sha1(text: string): string {
  return createHash('sha1').update(text).digest('hex');
}

let version: string | undefined;

/** Changes with Node and with the files that hold this code, whether they are sources or a bundle. */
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

  /** `packageFolder`: a `node_modules` of the project. */
  constructor(packageFolder: string) {
    this.parent = join(packageFolder, '.cache/lockstep/modules');
    this.folder = join(this.parent, cacheVersion());
  }

  get(key: string): TransformedModule | null {
    try {
      return JSON.parse(readFileSync(join(this.folder, key), 'utf8')) as TransformedModule;
    } catch {
      return null;
    }
  }

  set(key: string, module: TransformedModule): void {
    try {
      if (!this.isPrepared) this.prepare();
      // Other threads and processes must never read half an entry.
      const partial = join(this.folder, `${key}.${process.pid}.${threadId}`);
      writeFileSync(partial, JSON.stringify(module));
      renameSync(partial, join(this.folder, key));
    } catch {
      // The folder is read-only, or the disk is full.
    }
  }

  private prepare(): void {
    this.isPrepared = true;
    if (mkdirSync(this.folder, { recursive: true }) === undefined) return;
    const now = statSync(this.folder).mtimeMs;
    for (const other of readdirSync(this.parent).map((name) => join(this.parent, name)))
      if (now - statSync(other).mtimeMs > MAX_AGE_MS) rmSync(other, { recursive: true, force: true });
  }
}
