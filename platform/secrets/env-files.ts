import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import type { Dirent } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parse } from 'dotenv';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { isSettingsFile } from './settings-files.ts';
import { ancestorsOf } from '../../reports/paths.ts';

const ENV_FILE = /^\.env(?:rc|[._-].*)?$|\.env(?:\.local)?$|^\.dev\.vars$/;
const SOURCE_FILE = /\.(?:[cm]?[jt]sx?|go|sql|prisma)$|^package\.json$/;
/** Matches other names of files whose lines may be variables. */
const SETTINGS_FILE = /^(?:env|\.?secrets?|\.?credentials)(?:\.[\w.-]+)?$/;
/** Matches the arguments with which a script loads an env file. */
const LOADED =
  /(?:--env-file(?:-if-exists)?[= ]|dotenv_config_path=|(?:dotenv|env-cmd|dotenvx run) -[ef] )([\w./-]+)/gi;
const EXAMPLE = /^\.?(?:env.*(?:example|sample|template|dist|defaults?).*|(?:example|sample)[._-]env)$/;

/** Matches the folders that hold no settings of the project. */
const SKIPPED =
  /^(?:\.(?!config$|env|secrets?$|devcontainer$).*|node_modules|vendor|dist|build|coverage|reports)$/;

/** Matches the folders whose files do not last, or belong to others. */
const NO_ORIGINS =
  /^(?:\.(?:git|cache|next|nuxt|turbo|venv|yarn)|node_modules|vendor|dist|build|coverage|reports)$/;

/** The limits of a search, which may begin in a home folder. */
const MAX_FOLDERS = 1000;
const MAX_DEPTH = 4;
const MAX_DEPTH_OF_ORIGINS = 10;
const MAX_FILE_BYTES = 1 << 20;

/**
 * Returns the variables of a `.env` file, as dotenv reads them. It replaces invalid bytes, so that a file
 * which is only searched for secrets is no error.
 */
export function parseEnvFile(bytes: Buffer): Record<string, string> {
  return parse(legacyHookDecode(bytes));
}

/** Whether a path has the usual name of a file with environment variables. */
export function isEnvFile(path: string): boolean {
  return ENV_FILE.test(basename(path)) && !SOURCE_FILE.test(path);
}

/** Whether an env file or a configuration file is a template, whose values are public. */
export function isExampleFile(path: string): boolean {
  return EXAMPLE.test(basename(path)) || /\.(?:example|sample|template)(?:\.\w+)?$/.test(path);
}

/** Returns the content of a small regular file, or no bytes. What Lockstep cannot read, no program that it runs can. */
export function smallFile(path: string): Buffer {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size <= MAX_FILE_BYTES ? readFileSync(path) : Buffer.alloc(0);
  } catch {
    return Buffer.alloc(0);
  }
}

function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

function filesBelow(
  root: string,
  maxDepth: number,
  isWanted: (name: string, path: string) => boolean,
  skipped = SKIPPED,
): string[] {
  const files: string[] = [];
  const folders = [{ folder: root, depth: 0 }];
  for (const { folder, depth } of folders)
    for (const entry of entriesOf(folder)) {
      const { name } = entry;
      if (!entry.isDirectory()) {
        if (isWanted(name, join(folder, name))) files.push(join(folder, name));
      } else if (depth < maxDepth && folders.length < MAX_FOLDERS && !skipped.test(name))
        folders.push({ folder: join(folder, name), depth: depth + 1 });
    }
  return files;
}

/** Returns the env files in one folder. */
export function envFilesIn(folder: string): readonly string[] {
  return filesBelow(folder, 0, isEnvFile);
}

/** Returns the env files in and below a folder, in its parents up to the root of its repository, and of its scripts. */
export function envFilesAround(folder: string): readonly string[] {
  const folders = ancestorsOf(folder);
  const repository = folders.slice(0, -1).findIndex((each) => existsSync(join(each, '.git')));
  // Without a repository, the root of a workspace is usually two levels above its packages.
  const above = folders.slice(1, 1 + (repository < 0 ? 2 : repository));
  const isWanted = (name: string): boolean =>
    isEnvFile(name) || (SETTINGS_FILE.test(name) && !SOURCE_FILE.test(name));
  const scripts = smallFile(join(folder, 'package.json')).toString();
  return [
    ...filesBelow(folder, MAX_DEPTH, isWanted),
    ...above.flatMap(envFilesIn),
    ...envFilesLoadedBy(scripts, folder),
  ];
}

/** Returns the env files that the commands in a text load, if they run in `folder`. */
export function envFilesLoadedBy(commands: string, folder: string): readonly string[] {
  return Array.from(commands.matchAll(LOADED), ([, path = '']) => resolve(folder, path));
}

/** Returns the configuration files in and below a folder, as far as their paths show that. */
export function settingsFilesIn(folder: string): readonly string[] {
  return filesBelow(folder, MAX_DEPTH, (_name, path) => isSettingsFile(path) && !isEnvFile(path));
}

/** Returns the files in and below a folder from which a credential may come. Source files, which CI has too, are first. */
export function originsIn(folder: string): readonly string[] {
  const files = filesBelow(folder, MAX_DEPTH_OF_ORIGINS, (name) => !name.endsWith('.log'), NO_ORIGINS);
  return files.toSorted((a, b) => Number(SOURCE_FILE.test(b)) - Number(SOURCE_FILE.test(a)));
}

/** Returns the texts of the source files in and below a folder. */
export function sourcesIn(folder: string): readonly string[] {
  return filesBelow(folder, MAX_DEPTH, (name) => SOURCE_FILE.test(name)).map((file) =>
    smallFile(file).toString('latin1'),
  );
}
