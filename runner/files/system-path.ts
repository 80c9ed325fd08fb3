import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CommandError, messageOf } from '../host/command-error.ts';

/** Begins the name of a system that ships for searches, which stands where the path of a module does: `lockstep:raft`. */
export const SHIPPED = 'lockstep:';

/** Whether what is to be run is named by the path of a module that defines a system, and not by a scenario. */
export function isSystemPath(nameOrPath: string): boolean {
  return /\.[cm]?[jt]sx?$/.test(nameOrPath) || nameOrPath.startsWith(SHIPPED);
}

/**
 * The path that a user has named, which may be written as a `file:` URL.
 *
 * @throws {CommandError} of kind `system` for a URL that leads to no file of this machine
 */
export function pathOfModule(named: string): string {
  if (!/^file:/i.test(named)) return named;
  try {
    return fileURLToPath(named);
  } catch (error) {
    throw new CommandError('system', `${named} is not a local file: ${messageOf(error)}`);
  }
}

/** The path of the module that a scenario's file names: an absolute one, or one from the folder of that file. */
export function pathFromScenario(scenario: string, named: string): string {
  const path = pathOfModule(named);
  return isAbsolute(path) || path.startsWith(SHIPPED) ? path : join(dirname(scenario), path);
}

/** The path of a module as a file in a folder names it. `module`: its path from `directory`. */
export function pathFrom(folder: string, module: string, directory: string): string {
  if (module.startsWith(SHIPPED)) return module;
  const path = relative(folder, resolve(directory, module)).split(sep).join('/');
  return path.startsWith('.') ? path : `./${path}`;
}
