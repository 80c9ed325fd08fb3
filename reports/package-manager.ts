import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ancestorsOf } from './paths.ts';

/** The commands of a project's package manager. */
export interface PackageManager {
  readonly name: 'npm' | 'pnpm' | 'yarn' | 'bun';
  /** Arguments that install exactly what the lock file names. */
  readonly install: readonly string[];
  /** Further arguments with which that installation runs no script. */
  readonly withoutScripts: readonly string[];
  /** Arguments that build every package of a workspace; absent if it has none. */
  readonly buildAll?: readonly string[];
  /** The command that adds a dependency. */
  readonly add: string;
  /** The command that adds a development dependency. */
  readonly addDev: string;
  /** The command that runs a dependency's program. */
  readonly exec: string;
  /** The command that runs the installed Lockstep. It never downloads one: npm's `lockstep` is another project. */
  readonly lockstep: string;
  /** The version in the field `packageManager`; absent if there is none. */
  readonly version?: string;
}

const MANAGERS: Readonly<Record<PackageManager['name'], PackageManager>> = {
  npm: {
    name: 'npm',
    install: ['ci', '--include=dev', '--no-audit', '--no-fund'],
    withoutScripts: ['--ignore-scripts'],
    buildAll: ['run', 'build', '--workspaces', '--if-present'],
    add: 'npm install',
    addDev: 'npm install --save-dev',
    exec: 'npx',
    lockstep: 'npx --no-install lockstep',
  },
  pnpm: {
    name: 'pnpm',
    install: ['install', '--frozen-lockfile'],
    withoutScripts: ['--ignore-scripts'],
    buildAll: ['--recursive', '--if-present', 'run', 'build'],
    add: 'pnpm add',
    addDev: 'pnpm add -D',
    exec: 'pnpm exec',
    lockstep: 'pnpm exec lockstep',
  },
  yarn: {
    name: 'yarn',
    install: ['install', '--frozen-lockfile'],
    withoutScripts: ['--ignore-scripts'],
    add: 'yarn add',
    addDev: 'yarn add -D',
    exec: 'yarn',
    lockstep: 'yarn lockstep',
  },
  bun: {
    name: 'bun',
    install: ['install', '--frozen-lockfile'],
    withoutScripts: ['--ignore-scripts'],
    add: 'bun add',
    addDev: 'bun add -D',
    exec: 'bunx',
    lockstep: 'bunx --no-install lockstep',
  },
};

/** The package manager that writes each lock file. */
export const LOCK_FILES: ReadonlyMap<string, PackageManager['name']> = new Map([
  ['package-lock.json', 'npm'],
  ['npm-shrinkwrap.json', 'npm'],
  ['pnpm-lock.yaml', 'pnpm'],
  ['yarn.lock', 'yarn'],
  ['bun.lock', 'bun'],
  ['bun.lockb', 'bun'],
]);

/** The fields of a `package.json`; none if it is not JSON. */
export function manifestIn(
  bytes: Uint8Array,
): Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>> {
  try {
    return Object(JSON.parse(new TextDecoder().decode(bytes))) as ReturnType<typeof manifestIn>;
  } catch {
    return {};
  }
}

/** The `package.json` of a folder; empty if it has none that can be read. */
export function manifestAt(folder: string): ReturnType<typeof manifestIn> {
  try {
    return manifestIn(readFileSync(join(folder, 'package.json')));
  } catch {
    return {};
  }
}

/**
 * Returns a project's package manager: the one in its `packageManager` field, or else that of its lock file,
 * or else npm.
 */
export function packageManagerOf(folder: string): PackageManager {
  const field: unknown = manifestAt(folder)['packageManager'];
  const [, stated, version] = /^(\w+)@(\d[\w.-]*)/.exec(typeof field === 'string' ? field : '') ?? [];
  const [, locked = 'npm'] = [...LOCK_FILES].find(([lock]) => existsSync(join(folder, lock))) ?? [];
  const named = Object.values(MANAGERS).find(({ name }) => name === stated);
  const manager = named === undefined || version === undefined ? MANAGERS[locked] : { ...named, version };
  const isModernYarn =
    manager.name === 'yarn' &&
    (manager.version === undefined
      ? existsSync(join(folder, '.yarnrc.yml'))
      : !manager.version.startsWith('1.'));
  return isModernYarn
    ? { ...manager, install: ['install', '--immutable'], withoutScripts: ['--mode=skip-build'] }
    : manager;
}

/**
 * Returns the package manager for commands that are typed in a directory. In a workspace, that is the manager of the
 * nearest folder above that names one or has a lock file.
 */
export function packageManagerFor(directory = process.cwd()): PackageManager {
  const folders = ancestorsOf(resolve(directory));
  const decides = (folder: string): boolean =>
    [...LOCK_FILES.keys(), '.git'].some((name) => existsSync(join(folder, name))) ||
    'packageManager' in manifestAt(folder);
  return packageManagerOf(folders.find(decides) ?? folders.at(-1) ?? directory);
}
