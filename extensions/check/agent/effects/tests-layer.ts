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

/** The layer that has all files of a sealed run's tests. The layers of experiments lie on top of it. */
export class TestsLayer extends FileLayer {
  /** The real files that the tests have read, copied or moved, as they were at first. A step of the command may overwrite them. */
  readonly originals: FileLayer;
  private readonly temporary: string;

  constructor({ layerFolder, allowed }: Pick<AgentSettings, 'layerFolder' | 'allowed'>) {
    const temporary = join(layerFolder, 'tmp');
    const folders = [temporary, ...allowed.filter((name) => name.startsWith('/'))];
    super(join(layerFolder, 'tests'), {
      isDirect: (path) =>
        folders.some((folder) => `${path}/`.startsWith(join(folder, '/'))) || CACHE.test(path),
    });
    this.temporary = temporary;
    this.originals = new FileLayer(join(layerFolder, 'originals'));
  }

  /** Keeps the real file at a path among the `originals`, because the tests may be making a backup of it. */
  keepOriginal(given: string, use: 'read' | 'copied'): void {
    if (FOREIGN.test(given)) return;
    try {
      const path = this.resolve(given, use === 'read');
      const entry = entryAt(path);
      if (entry === undefined || FOREIGN.test(path) || this.isDirect(path) || this.locate(path) !== path)
        return;
      if (use === 'copied' || (entry.isFile() && entry.size <= MAX_READ_BYTES))
        this.originals.own(path, 'kept');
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
