import { createHash } from 'node:crypto';
import { closeSync, openSync, readFileSync, readSync, readdirSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { entryAt } from '../../agent/effects/file-layer.ts';

/** Lists a path and all below it, with each directory before its entries. Links are not followed. */
export function treeAt(path: string): readonly string[] {
  const entry = entryAt(path);
  if (entry?.isDirectory() !== true) return entry === undefined ? [] : [path];
  return [path, ...namesIn(path).flatMap((name) => treeAt(join(path, name)))];
}

/** A directory that cannot be read counts as empty. */
export function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory).sort();
  } catch {
    return [];
  }
}

/** Whether two paths are both directories, links with one target, or files with the same bytes. */
export function areEqual(one: string, other: string): boolean {
  const [a, b] = [entryAt(one), entryAt(other)];
  if (a?.isDirectory() === true) return b?.isDirectory() === true;
  if (a?.isSymbolicLink() === true)
    return b?.isSymbolicLink() === true && readlinkSync(one) === readlinkSync(other);
  return a?.size === b?.size && beginsWith(one, other);
}

/** Whether a file begins with the bytes of another, as a log does that has only grown. It is false if either cannot be read. */
export function beginsWith(file: string, start: string): boolean {
  if (entryAt(file)?.isFile() !== true || entryAt(start)?.isFile() !== true) return false;
  try {
    const expected = readFileSync(start);
    const [descriptor, head] = [openSync(file, 'r'), Buffer.alloc(expected.length)];
    try {
      return readSync(descriptor, head) === head.length && head.equals(expected);
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return false;
  }
}

/** Finds files and links by their content. It reads only those whose size is looked for. */
export class ContentIndex {
  private readonly bySize = new Map<number, string[]>();
  private readonly byDigest = new Map<string, string>();

  constructor(paths: readonly string[]) {
    for (const path of paths) {
      const size = sizeOf(path);
      if (size > 0) this.bySize.set(size, this.bySize.get(size) ?? []);
      this.bySize.get(size)?.push(path);
    }
  }

  /** Returns one of the paths that has the content of this one. An empty file is a copy of nothing. */
  copyOf(path: string): string | undefined {
    const unread = this.bySize.get(sizeOf(path));
    if (unread === undefined) return undefined;
    for (const each of unread.splice(0)) this.byDigest.set(digestOf(each), each);
    return this.byDigest.get(digestOf(path));
  }
}

function sizeOf(path: string): number {
  const entry = entryAt(path);
  return entry?.isFile() === true || entry?.isSymbolicLink() === true ? entry.size : 0;
}

/** What cannot be read equals nothing else. */
function digestOf(path: string): string {
  try {
    if (entryAt(path)?.isSymbolicLink() === true) return `link ${readlinkSync(path)}`;
    return createHash('sha256').update(readFileSync(path)).digest('hex');
  } catch {
    return path;
  }
}
