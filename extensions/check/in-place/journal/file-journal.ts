import { constants, copyFileSync, mkdirSync, readlinkSync, rmSync, rmdirSync } from 'node:fs';
import { symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { entryAt } from '../../agent/effects/file-layer.ts';
import { journalParts } from '../../agent/effects/tests-layer.ts';
import { ContentIndex, areEqual, beginsWith, namesIn, treeAt } from './contents.ts';
import { UncopiedFiles } from './uncopied-files.ts';

/** What is copied before a run. The agents add any other file that the tests use. */
export const LIMITS = { entries: 5000, bytes: 64 * 2 ** 20, fileBytes: 4 * 2 ** 20 } as const;

const UNCOPIED = 'uncopied.json';

/** A file, link or directory in a journal. */
export interface Entry {
  readonly path: string;
  /** Where the journal has it. */
  readonly copy: string;
}

/**
 * Holds what the user's files contained before a sealed run, on disk, for as long as that content may be nowhere else.
 *
 * The steps of a test command change real files, and rely on a backup or a tear-down that the seal may hold back. So
 * each file is copied before a step can reach it, and a copy is deleted only after a comparison has shown that it is
 * spare. This needs no knowledge of what the command does, and holds wherever a kill comes.
 */
export class FileJournal {
  readonly folder: string;
  /** When the run began, by the clock of the file system. It is undefined if the journal has been closed. */
  readonly began: number | undefined;
  readonly uncopied: UncopiedFiles;
  private readonly parts: ReturnType<typeof journalParts>;
  private index: ContentIndex | undefined;

  constructor(folder: string) {
    this.folder = folder;
    this.parts = journalParts(folder);
    this.began = entryAt(join(folder, 'open'))?.mtimeMs;
    this.uncopied = new UncopiedFiles(join(folder, UNCOPIED));
  }

  /** Copies these paths into an empty folder, as far as the {@link LIMITS} allow. The others become `uncopied`. */
  static open(folder: string, paths: Iterable<string>): FileJournal {
    writeFileSync(join(folder, 'open'), '');
    const journal = new FileJournal(folder);
    const left: { entries: number; bytes: number } = { ...LIMITS };
    for (const path of paths) {
      const size = entryAt(path)?.size ?? 0;
      if ((left.entries -= 1) < 0 || size > Math.min(left.bytes, LIMITS.fileBytes)) {
        journal.uncopied.add(path);
        continue;
      }
      left.bytes -= size;
      try {
        copyEntry(path, journal.parts.before + path);
      } catch (error) {
        if (!['EACCES', 'EPERM', 'ENOENT', 'EEXIST'].includes(String((error as NodeJS.ErrnoException).code)))
          throw error;
      }
    }
    journal.uncopied.save(join(folder, UNCOPIED));
    return journal;
  }

  /** The project as it was before the run. */
  get before(): readonly Entry[] {
    return entriesIn(this.parts.before);
  }

  /** The other files that the tests have read, copied or moved, as they were at that moment, if the run has touched them. */
  get used(): readonly Entry[] {
    const { used } = this.parts;
    const touched = used.ownedPaths.filter((path) => entryAt(path) === undefined || this.isTouched(path));
    return touched
      .flatMap((path) => treeAt(used.locate(path)))
      .filter(
        (copy) =>
          entryAt(copy)?.isDirectory() === false && entryAt(copy)?.size !== 0 && !this.hasContentOf(copy),
      )
      .map((copy) => ({ path: used.outside(copy), copy }));
  }

  /** Whether a path is among those from `before` the run. */
  has(path: string): boolean {
    return entryAt(this.parts.before + path) !== undefined;
  }

  /** Whether a file equals one from `before` the run. */
  hasContentOf(path: string): boolean {
    this.index ??= new ContentIndex(treeAt(this.parts.before));
    return this.index.copyOf(path) !== undefined;
  }

  /** Whether a path is known to have been created in the run. */
  isNew(path: string): boolean {
    return (entryAt(path)?.birthtimeMs ?? -Infinity) >= (this.began ?? 0);
  }

  /** Whether a path has been created, changed or renamed since the run began. */
  isTouched(path: string): boolean {
    return (entryAt(path)?.ctimeMs ?? -Infinity) >= (this.began ?? 0);
  }

  /** Whether a file's content was written before the run. */
  isOld(path: string): boolean {
    return (entryAt(path)?.mtimeMs ?? Infinity) < (this.began ?? 0);
  }

  /** Keeps a file that is about to be replaced or removed. */
  keepReplaced(path: string): void {
    copyEntry(path, join(this.folder, 'replaced', path));
  }

  /**
   * Deletes the copies that are spare, and returns the others.
   *
   * @param isBackup - Whether one of `used` may be a backup. The next run would overwrite that.
   */
  close(isBackup: (entry: Entry) => boolean = () => true): readonly Entry[] {
    const isLost = ({ path, copy }: Entry): boolean =>
      entryAt(copy)?.isDirectory() === false && !beginsWith(path, copy) && !areEqual(path, copy);
    const kept = [
      ...this.before.filter(isLost),
      ...this.used.filter((entry) => isBackup(entry) || (isLost(entry) && this.isOld(entry.copy))),
      ...entriesIn(join(this.folder, 'replaced')).filter(
        ({ copy }) => entryAt(copy)?.isDirectory() === false,
      ),
    ];
    const copies = new Set(kept.map(({ copy }) => copy));
    for (const path of [...treeAt(this.folder)].reverse())
      if (entryAt(path)?.isDirectory() !== true) {
        if (!copies.has(path)) rmSync(path, { force: true });
      } else if (namesIn(path).length === 0) rmdirSync(path);
    return kept;
  }
}

function entriesIn(mirror: string): readonly Entry[] {
  return treeAt(mirror)
    .slice(1)
    .map((copy) => ({ path: copy.slice(mirror.length), copy }));
}

/** Copies a file with its mode and times, a link, or a directory without its entries. */
export function copyEntry(from: string, to: string): void {
  const entry = entryAt(from);
  mkdirSync(dirname(to), { recursive: true });
  if (entry?.isDirectory() === true) mkdirSync(to, { recursive: true, mode: entry.mode | 0o700 });
  else if (entry?.isSymbolicLink() === true) symlinkSync(readlinkSync(from), to);
  else if (entry?.isFile() === true) {
    copyFileSync(from, to, constants.COPYFILE_FICLONE);
    utimesSync(to, entry.atimeMs / 1000, entry.mtimeMs / 1000);
  }
}
