import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { relativePath } from '../../reports/paths.ts';
import type { DefinedSystem } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { loadSystem } from './load-system.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { parseStackLocations } from '../host/stack-locations.ts';

/**
 * Finds the module whose default export is a system that a test has imported. `isSame` tells whether a loaded
 * system is that one. Returns null if no module exports it, in which case the command cannot load it either.
 */
export async function definingModule(
  { definedAt = '' }: DefinedSystem,
  directory: string,
  isSame: (loaded: LoadedSystem) => boolean | Promise<boolean>,
): Promise<LoadedSystem | null> {
  // The first line is the message, the second the function that defines systems.
  const callers = parseStackLocations(definedAt.split('\n').slice(2));
  for (const file of new Set(callers.map(({ position }) => resolve(position.file)))) {
    // Skip a test or a helper module. Bundling it with all its imports would take seconds.
    if (!EXPORTS_DEFAULT.test(readFileSync(file, 'utf8'))) continue;
    const path = relativePath(directory, file);
    try {
      const loaded = await loadSystem(path.startsWith('.') ? path : `./${path}`, directory);
      if (await isSame(loaded)) return loaded;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      // This module's export is not a system, but the next caller's may be.
    }
  }
  return null;
}

const EXPORTS_DEFAULT = /\bexport\s+default\b|\bas\s+default\b/;
