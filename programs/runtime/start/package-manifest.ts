import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ancestorsOf } from '../modules/project-layout.ts';
import { ProgramError } from '../program-error.ts';

/** The fields of a `package.json` that Lockstep reads. */
export interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly main?: string;
  readonly bin?: string | Readonly<Record<string, string>>;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: object;
  readonly devDependencies?: object;
}

/** False for a folder, and for a path that does not exist. */
export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

/** An empty object if the file does not exist. @throws {ProgramError} if it is no JSON */
export function readJson(file: string): object {
  if (!isFile(file)) return {};
  try {
    return Object(JSON.parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, ''))) as object;
  } catch (error) {
    throw new ProgramError((error as Error).message, { file });
  }
}

/** Empty if the folder has no `package.json`. */
export function manifestIn(folder: string): Manifest {
  return readJson(join(folder, 'package.json'));
}

/** The file of a command that a dependency provides. `node_modules/.bin` will not do: pnpm puts shell scripts there. */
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
