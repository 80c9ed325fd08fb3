import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { AgentSettings } from '../messages/messages.ts';
import { FileLayer } from './file-layer.ts';

/** The functions are saved at startup, because tests may replace them. */
const { mkdirSync } = fs;

/** Runners and compilers keep compiled code, compiled settings and coverage counts here, and share them with processes that are not sealed. */
const CACHE =
  /\/(?:node_modules\/\.(?:cache|vite|vite-temp|vitest)|\.nyc_output|jest_[\da-z]{1,7}|tsx-\d+|node-compile-cache|[^/]+\.timestamp-[\w-]+\.mjs)(?:\/|$)/;

/** The layer that has all files of a sealed run's tests. The layers of experiments lie on top of it. */
export class TestsLayer extends FileLayer {
  private readonly temporary: string;

  constructor({ layerFolder, allowed }: Pick<AgentSettings, 'layerFolder' | 'allowed'>) {
    const temporary = join(layerFolder, 'tmp');
    const folders = [temporary, ...allowed.filter((name) => name.startsWith('/'))];
    super(join(layerFolder, 'tests'), {
      isDirect: (path) =>
        folders.some((folder) => `${path}/`.startsWith(join(folder, '/'))) || CACHE.test(path),
    });
    this.temporary = temporary;
  }

  /** A new temporary folder is a real one that ends with the run, so that a native program, such as a database server, can use it. */
  override beside(path: string): string {
    if (dirname(path) !== this.resolve(tmpdir(), true)) return super.beside(path);
    mkdirSync(this.temporary, { recursive: true });
    return join(this.temporary, basename(path));
  }
}
