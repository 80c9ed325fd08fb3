import { createHash } from 'node:crypto';
import {
  closeSync,
  openSync,
  readFileSync,
  readSync,
  readlinkSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import type { Stats } from 'node:fs';
import { entryAt } from '../../agent/effects/file-layer.ts';

/** A fingerprint covers this many bytes at each end of a file. */
const END_BYTES = 4096;

type UncopiedFile = Pick<Stats, 'size' | 'mtimeMs'> & { readonly fingerprint: string };

/**
 * The files of a project that are beyond the limits of a journal. It has only a fingerprint of each, which shows whether
 * a step has replaced the file, so that no further run overwrites the backup which that step may have made.
 */
export class UncopiedFiles {
  private readonly before: Map<string, UncopiedFile>;

  /** Reads the list that {@link save} has written to a file, if that exists. */
  constructor(file: string) {
    const text = entryAt(file) === undefined ? '[]' : readFileSync(file, 'utf8');
    this.before = new Map(JSON.parse(text) as [string, UncopiedFile][]);
  }

  /** Writes the list for the next check, in case this one is killed. */
  save(file: string): void {
    if (this.before.size === 0) return;
    writeFileSync(`${file}.new`, JSON.stringify([...this.before]));
    renameSync(`${file}.new`, file);
  }

  add(path: string): void {
    const { size = 0, mtimeMs = 0 } = entryAt(path) ?? {};
    const fingerprint = fingerprintOf(path, size);
    if (size > 0 && fingerprint !== null) this.before.set(path, { size, mtimeMs, fingerprint });
  }

  /**
   * Returns the files that have lost their earlier content. One that has only grown, as a log does, still has it. A change
   * between the ends counts only if one of the `others` is a copy, because a running database server makes such changes.
   */
  replacedAmong(isCandidate: (path: string) => boolean, others: () => readonly string[]): readonly string[] {
    const candidates = [...this.before].filter(([path]) => isCandidate(path));
    const copies = new Map<number, string[]>(candidates.map(([, { size }]) => [size, []]));
    if (candidates.length > 0)
      for (const other of others()) copies.get(entryAt(other)?.size ?? 0)?.push(other);
    return candidates
      .filter(
        ([path, { size, mtimeMs, fingerprint }]) =>
          fingerprintOf(path, size) !== fingerprint ||
          (size > 2 * END_BYTES &&
            entryAt(path)?.mtimeMs !== mtimeMs &&
            copies
              .get(size)
              ?.some((other) => other !== path && fingerprintOf(other, size) === fingerprint) === true),
      )
      .map(([path]) => path);
  }
}

/** Returns the target of a link, or a digest of the ends of a file's first `size` bytes. It is null for anything else. */
function fingerprintOf(path: string, size: number): string | null {
  try {
    const entry = entryAt(path);
    if (entry?.isSymbolicLink() === true) return readlinkSync(path);
    if (entry?.isFile() !== true) return null;
    const [descriptor, hash] = [openSync(path, 'r'), createHash('sha256')];
    try {
      const end = Buffer.alloc(Math.min(size, END_BYTES));
      for (const position of new Set([0, size - end.length]))
        hash.update(end.subarray(0, readSync(descriptor, end, { position })));
    } finally {
      closeSync(descriptor);
    }
    return hash.digest('hex');
  } catch {
    return null;
  }
}
