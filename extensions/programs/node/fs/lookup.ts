import type { Files } from '../../os/disk/files.ts';
import type { Inode } from '../../os/disk/volume.ts';
import { program } from '../../runtime/current.ts';

/** The file system as the current program sees it. */
export const files = (): Files => program().files;

/** The inode at a path; null on `ENOENT`. */
export function findOrNull(call: string, path: string, last: 'link' | 'target'): Inode | null {
  try {
    return files().find(call, path, last);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}

/** Whether a path resolves. `last` says whether a symlink at its end is followed. */
export function pathExists(path: string, last: 'link' | 'target' = 'link'): boolean {
  try {
    files().find('access', path, last);
    return true;
  } catch {
    return false;
  }
}

/** Whether a path resolves to a directory. */
export function isFolderAt(path: string): boolean {
  try {
    return files().find('stat', path).kind === 'folder';
  } catch {
    return false;
  }
}
