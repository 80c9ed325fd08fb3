import type { Files } from '../../../os/disk/files.ts';
import { resolvePath } from '../../../os/disk/resolve-path.ts';
import type { ResolveOptions, ResolvedPath } from '../../../os/disk/resolve-path.ts';
import type { Inode } from '../../../os/disk/volume.ts';
import { ERRNO, errnoOf, fail } from '../errno.ts';

/** The permissions that a call can need, with the values of `access`. All files belong to the program's user. */
export const MAY = { READ: 4, WRITE: 2, EXECUTE: 1 } as const;

/** What a call needs beside the right to search each folder of its path. */
export interface Needs extends Pick<ResolveOptions, 'last'> {
  /** The permissions on the file, if it exists. */
  readonly onFile?: number;
  /** When the call changes the folder of the file: if the file is `absent`, if it is `present`, or `always`. */
  readonly changesFolder?: 'absent' | 'present' | 'always';
}

/**
 * Fails the current call with EACCES if its user lacks a permission. Any other error is left to the call itself. The
 * lookup also brings a file of the module onto the disk, so that `O_CREAT` does not replace it with an empty one.
 */
export function expectPermissions(
  files: Files,
  path: string,
  { last, onFile = 0, changesFolder }: Needs = {},
): void {
  const { folder, node } = locate(files, path, last) ?? {};
  if (folder === undefined || node === undefined) return;
  if (node !== null) expectMode(node, onFile);
  if (changesFolder === 'always' || changesFolder === (node === null ? 'absent' : 'present'))
    expectMode(folder, MAY.WRITE);
}

function locate(files: Files, path: string, last: Needs['last'] = 'target'): ResolvedPath | null {
  try {
    return resolvePath(files, 'access', path, {
      last,
      onSearch: (folder) => expectMode(folder, MAY.EXECUTE),
    });
  } catch (error) {
    if (errnoOf(error) === ERRNO.EACCES) throw error;
    return null;
  }
}

function expectMode({ mode }: Inode, wanted: number): void {
  if (((mode >> 6) & wanted) !== wanted) fail(ERRNO.EACCES);
}
