import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { AgentSettings } from '../messages/messages.ts';
import { FileLayer, entryAt } from './file-layer.ts';

/** The functions are saved at startup, because tests may replace them. */
const { mkdirSync } = fs;

/** Runners and compilers keep compiled code, compiled settings and coverage counts here, and share them with processes that are not sealed. */
const CACHE =
  /\/(?:node_modules\/\.(?:cache|vite|vite-temp|vitest)|\.nyc_output|jest_[\da-z]{1,7}|tsx-\d+|node-compile-cache|[^/]+\.timestamp-[\w-]+\.mjs)(?:\/|$)/;

/** Packages and the kernel's files are not the user's to swap. */
const FOREIGN = /\/node_modules\/|^\/(?:proc|sys|dev)\//;
/** A larger file is kept only if it is copied or moved. */
const MAX_READ_BYTES = 2 ** 20;

/** Returns the parts of a journal: the mirror of the project `before` a run, and the other real files that the tests have `used`. */
export function journalParts(folder: string): { readonly before: string; readonly used: FileLayer } {
  return { before: join(folder, 'before'), used: new FileLayer(join(folder, 'used')) };
}

/** The layer that has all files of a sealed run's tests. The layers of experiments lie on top of it. */
export class TestsLayer extends FileLayer {
  private readonly journal: ReturnType<typeof journalParts> | undefined;
  private readonly temporary: string;

  constructor({
    layerFolder,
    journalFolder,
    allowed,
  }: Pick<AgentSettings, 'layerFolder' | 'journalFolder' | 'allowed'>) {
    const temporary = join(layerFolder, 'tmp');
    const folders = [temporary, ...allowed.filter((name) => name.startsWith('/'))];
    super(join(layerFolder, 'tests'), {
      isDirect: (path) =>
        folders.some((folder) => `${path}/`.startsWith(join(folder, '/'))) || CACHE.test(path),
    });
    this.temporary = temporary;
    this.journal = journalFolder === undefined ? undefined : journalParts(journalFolder);
  }

  /** Adds a real file to the journal if that lacks it, because the tests may be making a backup on which a step relies. */
  keepOriginal(given: string, use: 'read' | 'copied'): void {
    const { journal } = this;
    if (journal === undefined || FOREIGN.test(given)) return;
    try {
      if (entryAt(journal.before + given)?.isFile() === true) return;
      const path = this.resolve(given, use === 'read');
      const entry = entryAt(path);
      if (entry === undefined || FOREIGN.test(path) || this.isDirect(path) || this.locate(path) !== path)
        return;
      if (entryAt(journal.before + path)?.isFile() === true) return;
      if (use === 'copied' || (entry.isFile() && entry.size <= MAX_READ_BYTES))
        journal.used.own(path, 'kept');
    } catch {
      // The file is unreadable or too large, or another process is keeping it. The tests' operation is not affected.
    }
  }

  /** A new temporary folder is a real one that ends with the run, so that a native program, such as a database server, can use it. */
  override beside(path: string): string {
    if (dirname(path) !== this.resolve(tmpdir(), true)) return super.beside(path);
    mkdirSync(this.temporary, { recursive: true });
    return join(this.temporary, basename(path));
  }
}
