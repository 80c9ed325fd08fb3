import { mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { ProgramError } from '../../../../platform/programs/program-error.ts';

/**
 * Calls `write` with the folder in which Lockstep caches what belongs to Go, and creates that folder first.
 * @throws {ProgramError} if it cannot be written
 */
export function inCacheFolder<T>(
  { XDG_CACHE_HOME: given = '' }: Readonly<Record<string, string | undefined>>,
  write: (folder: string) => T,
): T {
  const folder = join(isAbsolute(given) ? given : join(homedir(), '.cache'), 'lockstep', 'go');
  try {
    mkdirSync(folder, { recursive: true });
    return write(folder);
  } catch (error) {
    throw new ProgramError(
      `the cache cannot be written (${String(error)}). Set XDG_CACHE_HOME to use another folder.`,
      { file: folder },
    );
  }
}
