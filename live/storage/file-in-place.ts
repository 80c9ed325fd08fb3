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
  if (!isExpected(statSync(path, { throwIfNoEntry: false }))) throw displacedFile(path);
}

/** Like {@link checkInPlace}, for a file that is only ever appended to, and whose first `bytes` are needed. */
export function checkHolds(path: string, bytes: number): void {
  checkInPlace(path, (found) => found !== undefined && found.size >= bytes);
}
