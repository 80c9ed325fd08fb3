import { readFileSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import type { DefinedSystem } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { loadSystem } from './load-system.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { placesInFiles } from '../host/stack-places.ts';

/**
 * Finds the module that exports a system by default, for a system that a test has imported. `isSame` says whether the
 * system of a module is that one. Null if no module exports it: then the command cannot load it either.
 */
export async function definingModule(
  { definedAt = '' }: DefinedSystem,
  directory: string,
  isSame: (loaded: LoadedSystem) => boolean | Promise<boolean>,
): Promise<LoadedSystem | null> {
  // The first line is the message, the second the function that defines systems.
  const callers = placesInFiles(definedAt.split('\n').slice(2));
  for (const file of new Set(callers.map(({ position }) => resolve(position.file)))) {
    // A test, or a module that only helps to define systems. To bundle it would take seconds, with all that a test imports.
    if (!EXPORTS_DEFAULT.test(readFileSync(file, 'utf8'))) continue;
    const path = relative(directory, file).split(sep).join('/');
    try {
      const loaded = await loadSystem(path.startsWith('.') ? path : `./${path}`, directory);
      if (await isSame(loaded)) return loaded;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      // What it exports is no system: the next caller may be the one.
    }
  }
  return null;
}

const EXPORTS_DEFAULT = /\bexport\s+default\b|\bas\s+default\b/;
