import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';

/** The commands of a project's package manager. */
export interface PackageManager {
  readonly name: 'npm' | 'pnpm' | 'yarn' | 'bun';
  /** Arguments that install exactly what the lock file names. */
  readonly install: readonly string[];
  /** Arguments that build every package of a workspace; absent if it has none. */
  readonly buildAll?: readonly string[];
  /** The command that adds a dependency. */
  readonly add: string;
  /** The command that runs a dependency's program. */
  readonly exec: string;
  /** The version in the field `packageManager`; absent if there is none. */
  readonly version?: string;
}

const MANAGERS: Readonly<Record<PackageManager['name'], PackageManager>> = {
  npm: {
    name: 'npm',
    install: ['ci', '--include=dev', '--no-audit', '--no-fund'],
    buildAll: ['run', 'build', '--workspaces', '--if-present'],
    add: 'npm install',
    exec: 'npx',
  },
  pnpm: {
    name: 'pnpm',
    install: ['install', '--frozen-lockfile'],
    buildAll: ['--recursive', '--if-present', 'run', 'build'],
    add: 'pnpm add',
    exec: 'pnpm exec',
  },
  yarn: { name: 'yarn', install: ['install', '--frozen-lockfile'], add: 'yarn add', exec: 'yarn' },
  bun: { name: 'bun', install: ['install', '--frozen-lockfile'], add: 'bun add', exec: 'bunx' },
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
  text: string,
): Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>> {
  try {
    return Object(JSON.parse(text.replace(/^\ufeff/, ''))) as ReturnType<typeof manifestIn>;
  } catch {
    return {};
  }
}

/** The `package.json` of a folder; empty if it has none. */
export function manifestAt(folder: string): ReturnType<typeof manifestIn> {
  const file = join(folder, 'package.json');
  return manifestIn(existsSync(file) ? readFileSync(file, 'utf8') : '');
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
  return isModernYarn ? { ...manager, install: ['install', '--immutable'] } : manager;
}

/** Whether a package is installed for the project in a folder. */
export function isInstalled(name: string, directory: string): boolean {
  try {
    createRequire(resolve(directory, 'lockstep/any.js')).resolve(name);
    return true;
  } catch {
    return false;
  }
}
