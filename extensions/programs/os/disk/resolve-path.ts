import type { Disk } from './disk.ts';
import type { FileStore } from './file-store.ts';
import { systemError } from './system-error.ts';
import type { FolderInode, Inode } from './volume.ts';
import { MAY, isPermitted } from './permissions.ts';

/** A resolved path: a directory entry and its inode, which is null if the entry does not exist. */
export interface ResolvedPath {
  readonly store: FileStore;
  readonly folder: FolderInode;
  readonly name: string;
  readonly node: Inode | null;
  /** The absolute path, with symlinks resolved. */
  readonly path: string;
  /** The last component, if that is `.` or `..`. Such a path names a folder, but no entry that can be removed. */
  readonly dots?: '.' | '..';
}

/** The path arguments of a call as the program passed them, for error messages. */
export type ErrorPaths = readonly [path: string, dest?: string];

/** How a call treats the last component of its path. */
export interface ResolveOptions {
  readonly errorPaths?: ErrorPaths;
  /**
   * A symlink there is followed (`target`, the default), or returned itself (`link`). In both cases, a trailing slash
   * requires a folder or a symlink to one. `entry` ignores the slash, for calls that add or remove the entry itself.
   */
  readonly last?: 'target' | 'link' | 'entry';
  /** Set for `O_CREAT`. Such a file is the program's own, and is not taken from its project. */
  readonly createsFile?: boolean;
}

/** The disks of a program, and its working directory. */
interface Namespace {
  readonly disk: Disk;
  readonly mounts: ReadonlyMap<string, FileStore>;
  readonly directory: string;
}

/** The maximum number of symlinks that are followed in one path. */
const MAX_LINKS = 40;
const MAX_NAME_BYTES = 255;

/** Walks a path one component at a time, as path_resolution(7) describes. @throws the error of the call */
export function resolvePath(
  { disk, mounts, directory }: Namespace,
  call: string,
  path: string,
  { errorPaths = [path], last = 'target', createsFile = false }: ResolveOptions = {},
): ResolvedPath {
  if (path === '') throw systemError('ENOENT', call, ...errorPaths);
  const { root } = disk.volume;
  const top = { store: disk, folder: root, name: '.', node: root, path: '/' };
  /** The folders below the root that lead to the next component. */
  const trail: (ResolvedPath & { readonly node: FolderInode })[] = [];
  const pending = namesIn(path.startsWith('/') ? path : `${directory}/${path}`);
  let needsFolder = last !== 'entry' && path.endsWith('/');
  let links = 0;
  for (let name = pending.shift(); name !== undefined; name = pending.shift()) {
    const isLast = pending.length === 0;
    if (!isPermitted((trail.at(-1) ?? top).node, MAY.EXECUTE))
      throw systemError('EACCES', call, ...errorPaths);
    if (name === '.' || name === '..') {
      if (name === '..') trail.pop();
      if (isLast) return { ...(trail.at(-1) ?? top), dots: name };
      continue;
    }
    if (isLast && needsFolder && createsFile) throw systemError('EISDIR', call, ...errorPaths);
    const { node: folder, ...parent } = trail.at(-1) ?? top;
    const here = trail.length === 0 ? `/${name}` : `${parent.path}/${name}`;
    const mount = mounts.get(here);
    const store = mount ?? parent.store;
    // A mount point takes precedence over the disk's own entry, which takes precedence over a project file.
    const node =
      mount?.volume.root ??
      store.volume.nodes.get(folder.entries.get(name) ?? 0) ??
      (store !== disk || (isLast && createsFile) ? undefined : disk.fromProject(folder, name, () => here));
    if (node?.kind === 'link' && (!isLast || needsFolder || last === 'target')) {
      links += 1;
      if (links > MAX_LINKS) throw systemError('ELOOP', call, ...errorPaths);
      if (node.target.startsWith('/')) trail.length = 0;
      needsFolder ||= isLast && node.target.endsWith('/');
      pending.unshift(...namesIn(node.target));
      continue;
    }
    if (node === undefined && Buffer.byteLength(name) > MAX_NAME_BYTES)
      throw systemError('ENAMETOOLONG', call, ...errorPaths);
    if (isLast && !(needsFolder && node?.kind === 'file'))
      return { store, folder, name, node: node ?? null, path: here };
    if (node === undefined) throw systemError('ENOENT', call, ...errorPaths);
    if (node.kind !== 'folder') throw systemError('ENOTDIR', call, ...errorPaths);
    trail.push({ store, folder, name, node, path: here });
  }
  return trail.at(-1) ?? top;
}

function namesIn(path: string): string[] {
  return path.split('/').filter((name) => name !== '');
}
