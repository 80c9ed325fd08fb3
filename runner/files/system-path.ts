import { dirname, isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { joinPath, relativePath } from '../../reports/paths.ts';
import { CommandError, messageOf } from '../host/command-error.ts';

/**
 * The prefix of a built-in system for searches, such as `lockstep:raft`. Such a name can be used wherever a
 * module's path can.
 */
export const SHIPPED = 'lockstep:';

/** Whether a name refers to a system, either a module or a built-in one for searches, rather than to a scenario. */
export function isSystemPath(nameOrPath: string): boolean {
  return /\.[cm]?[jt]sx?$/.test(nameOrPath) || nameOrPath.startsWith(SHIPPED);
}

/**
 * Converts a module's name as the user gave it, which may be a `file:` URL, to a path.
 *
 * @throws {CommandError} of kind `system` if the URL does not name a local file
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
  return isAbsolute(path) || path.startsWith(SHIPPED) ? path : joinPath(dirname(scenario), path);
}

/**
 * Returns a module's path relative to `folder`, as a file in that folder must name it. `module` is relative
 * to `directory`.
 */
export function pathFrom(folder: string, module: string, directory: string): string {
  if (module.startsWith(SHIPPED)) return module;
  const path = relativePath(folder, resolve(directory, module));
  return path.startsWith('.') ? path : `./${path}`;
}
