import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../host.ts';
import { upgradeError } from './repository.ts';

/** The arguments with which a package manager installs exactly what its lock file names, and builds all packages of a workspace. */
interface Manager {
  readonly name: string;
  readonly install: readonly string[];
  readonly buildAll?: readonly string[];
}

const NPM: Manager = {
  name: 'npm',
  install: ['ci', '--include=dev', '--no-audit', '--no-fund'],
  buildAll: ['run', 'build', '--workspaces', '--if-present'],
};

/** By the name of its lock file. */
export const MANAGERS: ReadonlyMap<string, Manager> = new Map([
  ['package-lock.json', NPM],
  ['npm-shrinkwrap.json', NPM],
  [
    'pnpm-lock.yaml',
    {
      name: 'pnpm',
      install: ['install', '--frozen-lockfile'],
      buildAll: ['--recursive', '--if-present', 'run', 'build'],
    },
  ],
  ['yarn.lock', { name: 'yarn', install: ['install', '--frozen-lockfile'] }],
]);

/** So many of the last lines of a command that has failed are shown. */
const LAST_LINES = 12;

/** What a `package.json` says; nothing if it is no JSON. */
export function manifestIn(
  text: string,
): Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>> {
  try {
    return Object(JSON.parse(text)) as ReturnType<typeof manifestIn>;
  } catch {
    return {};
  }
}

/**
 * Installs the dependencies of a folder if it has a lock file, and runs its script `build`, or else those of its workspaces.
 * `release`: what messages call it.
 *
 * @throws {CommandError} with the end of the output of what has failed
 */
export async function installAndBuild(
  folder: string,
  release: string,
  env: Host['environment'],
): Promise<void> {
  const [, locked] = [...MANAGERS].find(([lock]) => existsSync(join(folder, lock))) ?? [];
  const { name, install, buildAll } = locked ?? NPM;
  const execute = (args: readonly string[], failure: string, more: Host['environment'] = {}): Promise<void> =>
    new Promise((resolve, reject) => {
      // On Windows, package managers are scripts of the shell. No argument comes from outside.
      const shell = process.platform === 'win32';
      const options = { cwd: folder, env: { ...env, ...more }, maxBuffer: Infinity, shell };
      const { stdin } = execFile(name, args, options, (error, stdout, stderr) => {
        if (error === null) return resolve();
        if (error.code === 'ENOENT')
          return reject(upgradeError(`${release} needs ${name}, which is not in PATH`));
        const lines = `${stdout}\n${stderr}`.split('\n').filter((line) => line.trim() !== '');
        // The end of what npm says is its help.
        const help = lines.findIndex((line) => line.includes('Clean install a project'));
        const said = (help < 0 ? lines : lines.slice(0, help)).slice(-LAST_LINES);
        reject(upgradeError(`${failure}: ${name} ${args.slice(0, 2).join(' ')} reports`, said));
      });
      stdin?.end();
    });
  // In production, the tools of the build would be left out.
  if (locked !== undefined)
    await execute(install, `the dependencies of ${release} cannot be installed`, {
      NODE_ENV: 'development',
    });
  const file = join(folder, 'package.json');
  const { scripts, workspaces } = manifestIn(existsSync(file) ? readFileSync(file, 'utf8') : '');
  const isWorkspace = workspaces !== undefined || existsSync(join(folder, 'pnpm-workspace.yaml'));
  const build = scripts?.['build'] !== undefined ? ['run', 'build'] : isWorkspace ? buildAll : undefined;
  if (build !== undefined) await execute(build, `${release} cannot be built`);
}
