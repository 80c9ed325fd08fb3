import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { packageManagerFor } from '../../../../reports/package-manager.ts';
import { CommandError } from '../../../../runner/host/command-error.ts';
import { ancestorsOf } from '../../../../reports/paths.ts';

/** The facts about an installed package that its files provide. */
export interface PackageFacts {
  /** The import specifier, including any path within the package. */
  readonly specifier: string;
  readonly version: string;
  /**
   * The option names that may set where the package stores its files, beginning with those that its types
   * declare.
   */
  readonly pathOptions: readonly string[];
}

/** Matches an npm package name, optionally followed by a path within the package. */
const SPECIFIER = /^((?:@[\w.-]+\/)?\w[\w.-]*)(?:\/\w[\w.-]*)*$/;

/** The usual names of path options, for packages without types. */
const USUAL_OPTIONS = ['dir', 'path', 'filename', 'file', 'directory', 'basePath', 'cwd'];

const PATH_OPTION =
  /\b(\w*(?:file|filename|path|dir|directory|folder|location|cwd|root|base))\??\s*:\s*string\b/gi;

/**
 * Reads the facts about an installed package.
 *
 * @throws {CommandError} of kind `usage` if the name is invalid, or if the package is not installed
 */
export function packageFacts(specifier: string, directory: string): PackageFacts {
  const name = SPECIFIER.exec(specifier)?.[1];
  if (name === undefined)
    throw new CommandError(
      'usage',
      `try takes the name of a package, such as keyv-file, and not '${specifier}'`,
    );
  const folder = findPackageFolder(name, directory);
  if (folder === null)
    throw new CommandError('usage', `the package ${name} is not installed in this project`, {
      notes: [`Install it first: ${packageManagerFor(directory).add} ${name}`],
    });
  const { version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { version?: unknown };
  const types = findPackageFolder(`@types/${name.replace(/^@(.*)\//, '$1__')}`, directory);
  const declared = [folder, ...(types === null ? [] : [types])]
    .flatMap(declarationsIn)
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(PATH_OPTION)].map(([, option = '']) => option),
    );
  return { specifier, version: String(version), pathOptions: [...new Set([...declared, ...USUAL_OPTIONS])] };
}

/** Returns the folder in which Node would find a package, or null if there is none. */
function findPackageFolder(name: string, directory: string): string | null {
  const folders = ancestorsOf(directory).map((each) => join(each, 'node_modules', name));
  return folders.find((folder) => existsSync(join(folder, 'package.json'))) ?? null;
}

function declarationsIn(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : declarationsIn(path);
      return /\.d\.[cm]?ts$/.test(entry.name) ? [path] : [];
    });
}
