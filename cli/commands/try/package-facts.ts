import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CommandError } from '../../../runner/host/command-error.ts';

/** What the files of an installed package say of it. */
export interface PackageFacts {
  /** As it is imported, with a path within the package if there is one. */
  readonly specifier: string;
  readonly version: string;
  /** The options that may say where it keeps its files: first those that its types declare. */
  readonly pathOptions: readonly string[];
}

/** A name on npm, and a path within the package. */
const SPECIFIER = /^((?:@[\w.-]+\/)?\w[\w.-]*)(?:\/\w[\w.-]*)*$/;

/** What such options are called by packages that have no types. */
const USUAL_OPTIONS = ['dir', 'path', 'filename', 'file', 'directory', 'basePath', 'cwd'];

const PATH_OPTION =
  /\b(\w*(?:file|filename|path|dir|directory|folder|location|cwd|root|base))\??\s*:\s*string\b/gi;

/** @throws {CommandError} of kind `usage`, if that is no name of a package, or the project in the directory does not have it */
export function packageFacts(specifier: string, directory: string): PackageFacts {
  const name = SPECIFIER.exec(specifier)?.[1];
  if (name === undefined)
    throw new CommandError(
      'usage',
      `try takes the name of a package, such as keyv-file, and not '${specifier}'`,
    );
  const folder = installed(name, directory);
  if (folder === null)
    throw new CommandError('usage', `the package ${name} is not installed in this project`, {
      notes: [`Install it first: npm install ${name}`],
    });
  const { version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { version?: unknown };
  const types = installed(`@types/${name.replace(/^@(.*)\//, '$1__')}`, directory);
  const declared = [folder, ...(types === null ? [] : [types])]
    .flatMap(declarationsIn)
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(PATH_OPTION)].map(([, option = '']) => option),
    );
  return { specifier, version: String(version), pathOptions: [...new Set([...declared, ...USUAL_OPTIONS])] };
}

/** The folder in which Node would find it; null: there is none. */
function installed(name: string, directory: string): string | null {
  const folder = join(directory, 'node_modules', name);
  if (existsSync(join(folder, 'package.json'))) return folder;
  return dirname(directory) === directory ? null : installed(name, dirname(directory));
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
