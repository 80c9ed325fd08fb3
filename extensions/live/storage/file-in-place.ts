import { statSync } from 'node:fs';
import type { Stats } from 'node:fs';
import { displacedFile } from './state-file-error.ts';

/**
 * Checks that a path still leads to the file that this process has written. Writes and syncs of an open file succeed
 * even if it has been deleted or replaced, but the next start finds only what is at its path. `isExpected` gets
 * undefined if nothing is there.
 *
 * The call is synchronous, because the kernel answers it from its cache in less time than another thread needs to wake.
 *
 * @throws {DamagedStateFile} if the file is not as expected
 */
export function checkInPlace(path: string, isExpected: (found: Stats | undefined) => boolean): void {
  if (!isInPlace(path, isExpected)) throw displacedFile(path);
}

/** Like {@link checkInPlace}, but returns the result. */
export function isInPlace(path: string, isExpected: (found: Stats | undefined) => boolean): boolean {
  try {
    return isExpected(statSync(path, { throwIfNoEntry: false }));
  } catch (error) {
    // A changed mode of a parent folder hides the file, but leaves it intact, and the next start names that cause.
    if ((error as NodeJS.ErrnoException).code === 'EACCES') return true;
    throw error;
  }
}

/** Like {@link checkInPlace}, for a file that is only ever appended to, and whose first `bytes` are needed. */
export function checkHolds(path: string, bytes: number): void {
  checkInPlace(path, (found) => found !== undefined && found.size >= bytes);
}
