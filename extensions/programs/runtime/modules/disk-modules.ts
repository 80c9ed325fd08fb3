import { posix } from 'node:path';
import type { Files } from '../../os/disk/files.ts';
import type { Inode } from '../../os/disk/volume.ts';
import { bytesAt } from '../../os/disk/volume.ts';

const MAX_LINKS = 40;

/** The inode at a path on the simulated disk, excluding project files that have not been opened. */
interface DiskEntry {
  /** The resolved path, without symbolic links. */
  readonly path: string;
  readonly node: Inode | null;
}

/**
 * Finds and reads modules on the simulated disk: files that a program has written, or that its option `files`
 * provides. Lookups take no time and record no event, because packages probe for optional modules only on
 * some versions of Node.
 */
export class DiskModules {
  private readonly files: Files;

  constructor(files: Files) {
    this.files = files;
  }

  /**
   * Returns the text of a file on the simulated disk, or null if there is no such file or it is an unchanged
   * project file.
   */
  text(path: string): string | null {
    const found = this.peek(path);
    const { node } = found;
    return node?.kind === 'file' && node.projectPath !== found.path ? bytesAt(node).toString() : null;
  }

  /** Returns whether the nearest `package.json` on the simulated disk has `"type": "module"`. */
  isModuleFolder(folder: string): boolean {
    if (this.text(posix.join(folder, 'package.json')) !== null)
      return this.manifest(folder)['type'] === 'module';
    return folder !== '/' && this.isModuleFolder(posix.dirname(folder));
  }

  /**
   * Finds a file as `require` does, but without the field `exports`. `isProjectFile` covers files that are not on the
   * disk yet. Null if there is none.
   */
  resolve(
    path: string,
    extensions: readonly string[],
    isProjectFile: (path: string) => boolean,
  ): string | null {
    const fileAt = (stem: string): string | undefined =>
      ['', ...extensions]
        .map((extension) => this.peek(stem + extension))
        .find((found) => found.node?.kind === 'file' || (found.node === null && isProjectFile(found.path)))
        ?.path;
    const { main } = this.manifest(path);
    const entry = posix.join(path, typeof main === 'string' ? main : 'index');
    return fileAt(path) ?? fileAt(entry) ?? fileAt(`${entry}/index`) ?? fileAt(`${path}/index`) ?? null;
  }

  /** Whether the package in a folder of the simulated disk has the field `exports`. */
  hasExports(folder: string): boolean {
    return 'exports' in this.manifest(folder);
  }

  private manifest(folder: string): Readonly<Record<string, unknown>> {
    return { ...(JSON.parse(this.text(posix.join(folder, 'package.json')) ?? '{}') as object) };
  }

  private peek(path: string, links = 0): DiskEntry {
    const { disk, mounts } = this.files;
    let { volume } = disk;
    let node: Inode | undefined = volume.root;
    for (let start = 1; start < path.length;) {
      const slash = path.indexOf('/', start);
      const end = slash < 0 ? path.length : slash;
      const mount = mounts.size === 0 ? undefined : mounts.get(path.slice(0, end));
      if (mount !== undefined) ({ volume } = mount);
      const id: number | undefined =
        node.kind === 'folder' ? node.entries.get(path.slice(start, end)) : undefined;
      node = mount?.volume.root ?? volume.nodes.get(id ?? 0);
      if (node === undefined) return { path, node: null };
      if (node.kind === 'link' && links < MAX_LINKS)
        return this.peek(posix.resolve(path.slice(0, start), node.target, `.${path.slice(end)}`), links + 1);
      start = end + 1;
    }
    return { path, node };
  }
}
