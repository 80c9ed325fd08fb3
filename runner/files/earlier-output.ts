import { cpSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError, reasonOf } from '../host/command-error.ts';
import type { ProtectedFiles } from './inputs.ts';

/**
 * Moves an earlier run's files to a sibling directory (`chaos-17.old`, then `.old2` and so on), so that the
 * newest output always has the same path and nothing is lost. Inputs are copied instead of moved, and files
 * that are still being written stay. If `names` is given, only those entries are moved.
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
    return []; // The directory is missing, or the later attempt to write to it reports the error.
  }
}

/** Creates a directory at `path`, or with the next free number appended if that exists. */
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
