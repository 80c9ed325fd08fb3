import type { Inode } from './volume.ts';

/** The permissions that a call can need, with the values of `access`. */
export const MAY = { READ: 4, WRITE: 2, EXECUTE: 1 } as const;

/** Whether a program has these permissions on an inode. All files belong to its user, who is not root. */
export function isPermitted({ mode }: Inode, wanted: number): boolean {
  return ((mode >> 6) & wanted) === wanted;
}
