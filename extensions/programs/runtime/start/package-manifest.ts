import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { ancestorsOf } from '../../../../reports/paths.ts';

/** The fields of a `package.json` that Lockstep reads. */
export interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly main?: string;
  readonly bin?: string | Readonly<Record<string, string>>;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly nodemonConfig?: object;
  readonly dependencies?: object;
  readonly devDependencies?: object;
}

/** Returns whether a path exists and is a regular file. */
export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

/**
 * Reads a JSON file, or returns an empty object if it does not exist. @throws {ProgramError} if it is not
 * valid JSON
 */
export function readJson(file: string): object {
  if (!isFile(file)) return {};
  try {
    return Object(JSON.parse(new TextDecoder().decode(readFileSync(file)))) as object;
  } catch (error) {
    throw new ProgramError((error as Error).message, { file });
  }
}

/** Reads the `package.json` in a folder, or returns an empty object if there is none. */
export function manifestIn(folder: string): Manifest {
  return readJson(join(folder, 'package.json'));
}

/**
 * Finds the file that implements a command of an installed dependency, or returns null. It does not use
 * `node_modules/.bin`, because pnpm puts shell scripts there.
 */
export function binOf(command: string, cwd: string): string | null {
  const folders = ancestorsOf(cwd);
  const declared = folders
    .map(manifestIn)
    .flatMap((each) => Object.keys({ ...each.dependencies, ...each.devDependencies }));
  for (const name of new Set([command, ...declared])) {
    const installed = folders.map((each) => join(each, 'node_modules', name)).find(existsSync);
    if (installed === undefined) continue;
    const { bin = {} } = manifestIn(installed);
    const commands = typeof bin === 'string' ? { [basename(name)]: bin } : bin;
    if (Object.hasOwn(commands, command)) return join(installed, commands[command] ?? '');
  }
  return null;
}
