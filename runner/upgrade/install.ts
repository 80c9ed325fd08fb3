import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { serverVariable } from '../../platform/server-variables.ts';
import type { Host } from '../host/host.ts';
import { LOCK_FILES, manifestAt, packageManagerOf } from '../../reports/package-manager.ts';
import type { PackageManager } from '../../reports/package-manager.ts';
import { upgradeError } from './repository.ts';

/** Lines of a failed command's output that the error shows. */
const LAST_LINES = 12;

/** RFC 6761 reserves this domain. The name tells the reader of a script's error why it has failed. */
const NO_HOST = 'no-server-for-an-old-release.invalid';

/** libpq prefers these variables to `PGHOST`. */
const LIBPQ_ADDRESS = /^PG(?:HOSTADDR|SERVICE)$/;

/**
 * Installs the dependencies of a folder if it has a lock file, and runs its script `build`, or else those of its workspaces.
 * `release`: its name in messages.
 *
 * @throws {CommandError} with the end of the failed command's output
 */
export async function installAndBuild(
  folder: string,
  release: string,
  env: Host['environment'],
): Promise<void> {
  const manager = packageManagerOf(folder);
  const execute = async (
    args: readonly string[],
    failure: string,
    more: Host['environment'] = {},
  ): Promise<void> => {
    for (const command of commandsOf(manager)) {
      const result = await run([...command, ...args], folder, { ...withoutServers(env), ...more });
      if (result === 'succeeded') return;
      if (result !== 'not found')
        throw upgradeError(`${failure}: ${manager.name} ${args.slice(0, 2).join(' ')} reports`, result);
    }
    throw upgradeError(`${release} needs ${manager.name}, which is not in PATH`);
  };
  // With NODE_ENV=production, the build tools would not be installed.
  if ([...LOCK_FILES.keys()].some((lock) => existsSync(join(folder, lock))))
    await execute(manager.install, `the dependencies of ${release} cannot be installed`, {
      NODE_ENV: 'development',
    });
  const { scripts, workspaces } = manifestAt(folder);
  const isWorkspace = workspaces !== undefined || existsSync(join(folder, 'pnpm-workspace.yaml'));
  const build =
    scripts?.['build'] !== undefined ? ['run', 'build'] : isWorkspace ? manager.buildAll : undefined;
  if (build !== undefined) await execute(build, `${release} cannot be built`);
}

/**
 * Points the variables that name a server at a host that cannot exist, so that a script which migrates fails instead of
 * changing a real database. They stay set, because tools such as `prisma generate` only require that.
 */
function withoutServers(env: Host['environment']): Host['environment'] {
  const entries = Object.entries(env).map(([name, value = '']) => {
    // Its name also counts without its value, which may have a scheme or a syntax that is not known.
    const parts = [value, ''].map((text) => serverVariable(name, text, 'postgres')?.part);
    const isAddress = LIBPQ_ADDRESS.test(name) || parts.includes('url') || parts.includes('host');
    // A relative path names a file in the release's own copy.
    if (!isAddress || /^$|^(?:file:)?\.\//.test(value)) return [name, env[name]] as const;
    return [name, `${/^[\w+:]+:\/\//.exec(value)?.[0] ?? ''}${NO_HOST}`] as const;
  });
  return Object.fromEntries(entries);
}

/** The ways to start a package manager; the first that exists counts. Corepack provides the version in `packageManager`. */
function commandsOf({ name, version }: PackageManager): readonly (readonly string[])[] {
  if (version === undefined || name === 'npm' || name === 'bun') return [[name]];
  // pnpm switches to that version by itself, and Yarn 1 refuses a project of a later Yarn.
  return name === 'yarn' && !version.startsWith('1.')
    ? [['corepack', name], [name]]
    : [[name], ['corepack', name]];
}

/**
 * Runs a command, and resolves to `succeeded`, to `not found`, or to the last lines of its output if it
 * fails.
 */
function run(
  [program = '', ...args]: readonly string[],
  cwd: string,
  env: Host['environment'],
): Promise<'succeeded' | 'not found' | readonly string[]> {
  return new Promise((resolve) => {
    // On Windows, package managers are shell scripts. No argument comes from the user.
    const options = { cwd, env, maxBuffer: Infinity, shell: process.platform === 'win32' };
    const { stdin } = execFile(program, args, options, (error, stdout, stderr) => {
      if (error === null) return resolve('succeeded');
      if (error.code === 'ENOENT') return resolve('not found');
      const lines = `${stdout}\n${stderr}`.split('\n').filter((line) => line.trim() !== '');
      // npm ends its error with its help.
      const help = lines.findIndex((line) => line.includes('Clean install a project'));
      resolve((help < 0 ? lines : lines.slice(0, help)).slice(-LAST_LINES));
    });
    stdin?.end();
  });
}
