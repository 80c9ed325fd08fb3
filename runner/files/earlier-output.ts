import { cpSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError, reasonOf } from '../host/command-error.ts';
import type { ProtectedFiles } from './inputs.ts';

/**
 * Moves what an earlier run has left in a directory to another one beside it (`chaos-17.old`, then `.old2` and so on), so that
 * the newest evidence always has the same path and none is lost. An input stays where it is, and is copied. What is still
 * being written stays, too. `names`: these entries alone.
 *
 * @throws {CommandError} of kind `output`
 */
export function setAside(directory: string, inputs: ProtectedFiles, names?: readonly string[]): void {
  const entries = entriesOf(directory).filter((name) => names?.includes(name) ?? !name.endsWith('.tmp'));
  const stays = (name: string): boolean => inputs.isWithin(join(directory, name));
  if (entries.every(stays)) return;
  try {
    const aside = newDirectory(`${directory}.old`);
    for (const name of entries) {
      const [from, to] = [join(directory, name), join(aside, name)];
      if (stays(name)) cpSync(from, to, { recursive: true });
      else renameSync(from, to);
    }
  } catch (error) {
    throw new CommandError('output', `cannot move ${directory} aside: ${reasonOf(error)}`, { cause: error });
  }
}

function entriesOf(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch {
    return []; // There is none; or the attempt to write there says why that cannot be.
  }
}

/** Makes a directory of that name; if there is one, with the next number behind it. */
function newDirectory(path: string): string {
  for (let next = 2, free = path; ; next += 1) {
    try {
      mkdirSync(free);
      return free;
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
      free = `${path}${next}`;
    }
  }
}
