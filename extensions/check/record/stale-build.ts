import { realpathSync } from 'node:fs';
import { relativePath } from '../../../reports/paths.ts';
import type { LoadedSystem } from '../../../runner/backend/loaded-system.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { partsOf } from './real-service.ts';

/** The modules that a command has written in its view, with other code than the disk has. */
export interface Build {
  readonly command: string;
  readonly modules: readonly string[];
}

/** The error for a system whose code on the disk is not what the project's commands build. */
export class StaleBuildError extends CommandError {
  constructor(command: string, module: string, directory: string) {
    const name = relativePath(realpathSync(directory), module);
    super('usage', `'${command}' builds ${name}, which is missing or different on the disk`, {
      notes: [
        'Your commands run in a throwaway view, but the simulation loads its code from the disk.',
        'Build the project, and run this again. If each build differs, take the build out of that command.',
      ],
    });
  }
}

/** @throws {StaleBuildError} if the simulation has loaded a module that the build has replaced */
export function expectCurrentBuild(
  { command, modules }: Build,
  loaded: LoadedSystem,
  directory: string,
): void {
  const files = new Set(partsOf(loaded).programs.flatMap(({ moduleFiles }) => moduleFiles?.() ?? []));
  const stale = modules.find((module) => files.has(module));
  if (stale !== undefined) throw new StaleBuildError(command, stale, directory);
}
