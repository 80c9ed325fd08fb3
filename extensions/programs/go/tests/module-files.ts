import { readFileSync, readdirSync, statSync } from 'node:fs';
import type { Stats } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { ProjectFile, ProjectView } from '../../runtime/modules/project-files.ts';
import type { PackageFolders } from './test-packages.ts';

/** Where tests find their repository. It is the same for every checkout, so that a seed gives the same run in each. */
const MOUNT = '/src';

/**
 * The files around a package, as the simulated disk of its tests shows them. Nothing is ever written to the real ones.
 *
 * Tests often find their data through `runtime.Caller`. A build without real paths gives them `MODULE/package/a_test.go`,
 * which is relative to their folder. So the module is there too, although the folder does not list it.
 */
export class ModuleFiles implements ProjectView {
  /** The package's folder on the simulated machine. */
  readonly directory: string;
  private readonly folders: PackageFolders;
  /** The files that have been read, so that all runs see the same content. */
  private readonly known = new Map<string, ProjectFile | null>();

  constructor(folders: PackageFolders) {
    this.folders = folders;
    this.directory = posix.join(MOUNT, ...relative(folders.root, folders.folder).split(sep));
  }

  at(path: string): ProjectFile | null {
    if (!this.known.has(path)) this.known.set(path, this.read(path));
    return this.known.get(path) ?? null;
  }

  namesIn(path: string): readonly string[] {
    if (path === '/') return [posix.basename(MOUNT)];
    const { file, stats } = this.find(path) ?? {};
    return file !== undefined && stats?.isDirectory() === true
      ? readdirSync(file)
          .filter((name) => name !== '.git')
          .sort()
      : [];
  }

  private read(path: string): ProjectFile | null {
    const found = this.find(path);
    if (found === null)
      return this.secondMount?.startsWith(`${path}/`) === true && path.startsWith(MOUNT) ? 'folder' : null;
    if (found.stats.isDirectory()) return 'folder';
    return found.stats.isFile() ? readFileSync(found.file) : null;
  }

  private get secondMount(): string | undefined {
    const { module } = this.folders;
    return module === null ? undefined : posix.join(this.directory, module.path);
  }

  private find(path: string): { readonly file: string; readonly stats: Stats } | null {
    const { root, module } = this.folders;
    for (const [mount, folder] of [
      [MOUNT, root],
      [this.secondMount, module?.folder],
    ]) {
      if (mount === undefined || folder === undefined || !`${path}/`.startsWith(`${mount}/`)) continue;
      const file = join(folder, path.slice(mount.length));
      const stats = statsOf(file);
      if (stats !== null) return { file, stats };
    }
    return null;
  }
}

/** Null for a file that is missing, or whose name or link the real machine refuses. */
function statsOf(file: string): Stats | null {
  try {
    return statSync(file);
  } catch {
    return null;
  }
}
