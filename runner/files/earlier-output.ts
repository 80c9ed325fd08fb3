import { cpSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError, reasonOf } from '../host/command-error.ts';
import type { ProtectedFiles } from './protected-files.ts';

/**
 * Moves an earlier run's files to a sibling directory (`chaos-17.old`, then `.old2` and so on), so that the
 * newest output always has the same path and nothing is lost. Inputs are copied instead of moved, and files
 * that are still being written stay. If `names` is given, only those entries are moved.
 *
 * @throws {CommandError} of kind `output`
 */
export function setAside(directory: string, inputs: ProtectedFiles, names?: readonly string[]): void {
  const entries = entriesOf(directory).filter((name) => names?.includes(name) ?? !isUnfinished(name));
  const stays = (name: string): boolean => inputs.isWithin(join(directory, name));
  if (entries.every(stays)) return;
  try {
    const aside = newDirectory(`${directory}.old`);
    for (const name of entries) {
      const [from, to] = [join(directory, name), join(aside, name)];
      if (stays(name)) cpSync(from, to, { recursive: true });
      else moveFinished(from, to);
    }
  } catch (error) {
    throw new CommandError('output', `cannot move ${directory} aside: ${reasonOf(error)}`, { cause: error });
  }
}

/** Renames a file, unless another command with the same output has just moved it. Returns whether it has. */
export function moveIfPresent(from: string, to: string): boolean {
  try {
    renameSync(from, to);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return false;
    throw error;
  }
}

/** Moves a file or a directory, apart from the files in it that another command is still writing. */
function moveFinished(from: string, to: string): void {
  const entries = entriesOf(from);
  if (!entries.some(isUnfinished)) return void moveIfPresent(from, to);
  mkdirSync(to);
  for (const name of entries.filter((each) => !isUnfinished(each)))
    moveFinished(join(from, name), join(to, name));
}

function isUnfinished(name: string): boolean {
  return name.endsWith('.tmp');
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
