import { createRequire } from 'node:module';
import { resolve } from 'node:path';

/** Whether a package is installed for the project in a folder. */
export function isInstalled(name: string, directory: string): boolean {
  try {
    createRequire(resolve(directory, 'lockstep/any.js')).resolve(name);
    return true;
  } catch {
    return false;
  }
}
