import fs from 'node:fs';
import type { Stats } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';

/** The functions are saved at startup, because tests may replace them. */
const { copyFileSync, existsSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, readlinkSync } = fs;
const { constants, rmSync, symlinkSync, utimesSync, writeFileSync } = fs;
const workingDirectory = process.cwd.bind(process);

/** Linux follows this many symbolic links in a path. */
const MAX_LINKS = 40;
/** One operation copies at most this much into the layer. */
const MAX_COPIED = { bytes: 256 * 2 ** 20, entries: 10_000 };
/** A larger file starts empty in the layer if it is only appended to, because each experiment would copy it. */
const MAX_APPENDED_BYTES = 2 ** 20;

/** What an operation needs of a file's content. */
export type Content = 'kept' | 'replaced' | 'appended';

/** Returns what is at a path, without following a link. */
export function entryAt(path: string): Stats | undefined {
  try {
    return lstatSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

/**
 * A copy-on-write layer over the file system, which gives each experiment the files that the tests have.
 *
 * The layer _owns_ a path, with all below it, once an operation has been about to change it. The truth about such a path
 * is under `files/`, also that it does not exist. `owned/` has a file for each owned path, and so a directory for each
 * of their ancestors. All state is on disk, so that processes share a layer, and removing the folder resets it.
 *
 * Apart from `resolve`, the methods take resolved paths, so that no link in the layer leads an operation out of it.
 */
export class FileLayer {
  private readonly folder: string;
  private readonly files: string;
  private readonly marks: string;

  constructor(folder: string) {
    this.folder = folder;
    this.files = join(folder, 'files');
    this.marks = join(folder, 'owned');
  }

  get isEmpty(): boolean {
    return !existsSync(this.marks);
  }

  /** Whether a location is in this layer itself. */
  contains(location: string): boolean {
    return location.startsWith(`${this.folder}/`);
  }

  /** A path in the layer at which any operation fails or does no harm. */
  get nowhere(): string {
    return join(this.folder, 'nowhere', 'nothing');
  }

  /** Returns the absolute path without symbolic links. The last part stays a link unless `follows`. */
  resolve(path: string, follows: boolean): string {
    const parts = (isAbsolute(path) ? this.outside(path) : `${workingDirectory()}/${path}`).split('/');
    let [resolved, links] = ['/', 0];
    for (let part = parts.shift(); part !== undefined; part = parts.shift()) {
      const next = join(resolved, part);
      const location = follows || parts.length > 0 ? this.locate(next) : null;
      if (location === null || entryAt(location)?.isSymbolicLink() !== true) resolved = next;
      else {
        if ((links += 1) > MAX_LINKS) throw new RangeError('it has too many symbolic links');
        const target = this.outside(readlinkSync(location));
        if (isAbsolute(target)) resolved = '/';
        parts.unshift(...target.split('/'));
      }
    }
    return resolved;
  }

  /** Returns where a path is to be read. */
  locate(path: string): string {
    return this.stateOf(path) === 'owned' ? this.files + path : path;
  }

  /** Returns the path that a location in the layer stands for. Any other path stays as it is. */
  outside(location: string): string {
    return location.startsWith(`${this.files}/`) ? location.slice(this.files.length) : location;
  }

  entry(path: string): Stats | undefined {
    return entryAt(this.locate(path));
  }

  /** Returns where a whole tree is to be read. */
  tree(path: string): string {
    if (this.stateOf(path) === 'owned') return this.files + path;
    return this.stateOf(path) === 'mixed' ? this.own(path, 'kept') : path;
  }

  /** Returns a directory whose entries have the names and the types of those at a path. */
  listing(path: string): string {
    if (this.stateOf(path) !== 'mixed') return this.locate(path);
    const listing = this.scratch();
    for (const name of this.namesIn(path)) {
      const entry = this.entry(join(path, name));
      if (entry?.isDirectory() === true) mkdirSync(join(listing, name));
      else if (entry?.isSymbolicLink() === true) symlinkSync(name, join(listing, name));
      else writeFileSync(join(listing, name), '');
    }
    return listing;
  }

  namesIn(directory: string): readonly string[] {
    const state = this.stateOf(directory);
    const names = readdirSync(state === 'owned' ? this.files + directory : directory);
    if (state !== 'mixed') return names;
    return [...new Set([...names, ...readdirSync(this.marks + directory)])].filter(
      (name) => this.entry(join(directory, name)) !== undefined,
    );
  }

  /** Creates an empty directory that stands for no path. */
  scratch(): string {
    mkdirSync(this.folder, { recursive: true });
    return mkdtempSync(join(this.folder, 'scratch-'));
  }

  /**
   * Takes a path into the layer, and returns where it may be changed.
   *
   * @throws {Error} if it cannot be copied
   */
  own(path: string, content: Content): string {
    if (this.stateOf(path) === 'owned') return this.files + path;
    const parent = dirname(path);
    if (entryAt(parent)?.isDirectory() !== true) this.own(parent, 'kept');
    else {
      mkdirSync(this.files + parent, { recursive: true });
      this.copy(path, content, { ...MAX_COPIED });
      this.mark(path);
    }
    return this.files + path;
  }

  /** Returns the location of a new entry whose name is not known yet. The caller then marks it. */
  beside(path: string): string {
    const parent = dirname(path);
    if (this.stateOf(parent) !== 'owned' && entryAt(parent)?.isDirectory() === true)
      mkdirSync(this.files + parent, { recursive: true });
    return this.files + path;
  }

  /** Declares that the layer has the truth about a path. */
  mark(path: string): void {
    const state = this.stateOf(path);
    if (state === 'owned') return;
    if (state === 'mixed') rmSync(this.marks + path, { recursive: true });
    mkdirSync(this.marks + dirname(path), { recursive: true });
    writeFileSync(this.marks + path, '');
  }

  /** A `mixed` directory is real, and has an owned path below it. */
  private stateOf(path: string): 'real' | 'mixed' | 'owned' {
    for (let end = 0; end >= 0;) {
      end = path.indexOf('/', end + 1);
      const mark = entryAt(this.marks + (end < 0 ? path : path.slice(0, end)));
      if (mark === undefined) return 'real';
      if (mark.isFile()) return 'owned';
    }
    return 'mixed';
  }

  /** Copies what is still real at a path. A device, a pipe or a socket becomes an empty file. */
  private copy(path: string, content: Content, left: { bytes: number; entries: number }): void {
    const [entry, location] = [entryAt(path), this.files + path];
    if (entry === undefined || this.stateOf(path) === 'owned') return;
    const isCopied =
      entry.isFile() && (content === 'kept' || (content === 'appended' && entry.size <= MAX_APPENDED_BYTES));
    left.entries -= 1;
    left.bytes -= isCopied ? entry.size : 0;
    if (left.entries < 0 || left.bytes < 0) throw new RangeError('it is too large to be copied');
    if (entry.isDirectory()) {
      mkdirSync(location, { recursive: true });
      if (content === 'kept')
        for (const name of readdirSync(path)) this.copy(join(path, name), content, left);
      return;
    }
    // A copy that has failed half-way may have left a link here.
    rmSync(location, { force: true });
    if (entry.isSymbolicLink()) symlinkSync(readlinkSync(path), location);
    else if (isCopied) {
      copyFileSync(path, location, constants.COPYFILE_FICLONE);
      utimesSync(location, entry.atime, entry.mtime);
    } else writeFileSync(location, '', { mode: entry.mode });
  }
}
