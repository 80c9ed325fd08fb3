import { spawn } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { ProgramError } from '../../platform/programs/program-error.ts';
import type { ScriptProcess, ScriptView } from '../../platform/programs/script-view.ts';
import type { Host } from '../host/host.ts';
import { LOCK_FILES, manifestAt, packageManagerOf } from '../../reports/package-manager.ts';
import type { PackageManager } from '../../reports/package-manager.ts';
import { upgradeError } from './repository.ts';

/** Lines of a failed command's output that the error shows. */
const LAST_LINES = 12;

/** The scripts that an installation runs for every package, and those that it adds for the project's own. */
const INSTALL_SCRIPTS = ['preinstall', 'install', 'postinstall'];
const OWN_SCRIPTS = [...INSTALL_SCRIPTS, 'prepublish', 'preprepare', 'prepare', 'postprepare'];

/** The signs that a manager runs hooks, or the scripts of a git dependency, even without scripts. It then gets only its cache. */
const RUNS_CODE_TO_DOWNLOAD = {
  'yarn.lock': /^ +(?:resolution: .*(?:[#&]commit=|@exec:)|resolved "(?:git|ssh|.*\.git#))/m,
  '.yarnrc.yml': /^plugins:/m,
  '.pnpmfile.cjs': /^/,
  '.pnpmfile.mjs': /^/,
  'pnpm-lock.yaml': /^pnpmfileChecksum:/m,
};

/** The signs of a dependency from git, which its own script `prepare` may have to build. */
const GIT_DEPENDENCIES = {
  'package-lock.json': /"resolved": "git/,
  'npm-shrinkwrap.json': /"resolved": "git/,
  'pnpm-lock.yaml': /type: git\b|codeload\.github\.com/,
};

/** The folder in which Node is installed. node-gyp downloads Node's headers unless it is told that they are there. */
const NODE_FOLDER = resolve(process.execPath, '../..');

/** Without these variables, a package manager in a view retries the registry for minutes. */
const OFFLINE = { npm_config_offline: 'true', pnpm_config_offline: 'true', YARN_ENABLE_NETWORK: '0' };

/** The release that is installed. */
interface Installation {
  /** Its name in messages. */
  readonly release: string;
  readonly env: Host['environment'];
  /** Opens a view in which the release's copy is real. */
  readonly openView: () => Promise<ScriptView>;
  /** What the user can do if its scripts cannot run in a view. */
  readonly remedy: string;
}

/**
 * Installs the dependencies of a folder if it has a lock file, and runs its script `build`, or else those of its workspaces.
 * A script may migrate a database, so all scripts run in a view, and a release without any needs none.
 *
 * @throws {CommandError} with the end of the failed command's output
 */
export async function installAndBuild(
  folder: string,
  { release, env, openView, remedy }: Installation,
): Promise<void> {
  const manager = packageManagerOf(folder);
  // In a view, pnpm cannot link to its usual store, and would begin an empty one.
  const store = join(folder, '.pnpm-store');
  const stores = manager.name === 'pnpm' ? { npm_config_store_dir: store, pnpm_config_store_dir: store } : {};
  const execute = async (
    view: ScriptView | null,
    args: readonly string[],
    failure: string,
    more: Host['environment'] = {},
  ): Promise<void> => {
    const command = commandOf(manager, env);
    if (command === undefined) throw upgradeError(`${release} needs ${manager.name}, which is not in PATH`);
    const all = { ...env, ...stores, ...(view && OFFLINE), ...more };
    const output = await failureOf(view, [...command, ...args], folder, all);
    if (output === null) return;
    throw upgradeError(`${failure}: ${manager.name} ${args.slice(0, 2).join(' ')} reports`, [
      ...lastLinesOf(output),
      ...(view === null ? [] : [...(await view.explain(output)), remedy]),
    ]);
  };
  // With NODE_ENV=production, the build tools would not be installed.
  const install = (view: ScriptView | null, more: readonly string[]): Promise<void> =>
    execute(view, [...manager.install, ...more], `the dependencies of ${release} cannot be installed`, {
      NODE_ENV: 'development',
      ...(existsSync(join(NODE_FOLDER, 'include/node')) && { npm_config_nodedir: NODE_FOLDER }),
    });

  const isLocked = [...LOCK_FILES.keys()].some((lock) => existsSync(join(folder, lock)));
  const needsView = matchesAny(folder, RUNS_CODE_TO_DOWNLOAD);
  if (isLocked && !needsView) await install(null, manager.withoutScripts);
  const installsInView =
    isLocked &&
    (needsView || matchesAny(folder, GIT_DEPENDENCIES) || hasScript(folder, OWN_SCRIPTS, INSTALL_SCRIPTS));
  const manifest = manifestAt(folder);
  const isWorkspace = manifest['workspaces'] !== undefined || existsSync(join(folder, 'pnpm-workspace.yaml'));
  const buildAll = isWorkspace && hasScript(folder, ['build'], []) ? manager.buildAll : undefined;
  const build = manifest['scripts']?.['build'] === undefined ? buildAll : ['run', 'build'];
  if (!installsInView && build === undefined) return;

  const view = await openView().catch((error: unknown) => {
    if (!(error instanceof ProgramError)) throw error;
    const [cause = '', ...notes] = error.message.split('\n');
    throw upgradeError(`${release} has install or build scripts, but ${cause}`, [...notes, remedy]);
  });
  try {
    if (installsInView) {
      // The packages are now in the manager's cache. Only a new installation runs all scripts, in their usual order.
      rmSync(join(folder, 'node_modules'), { recursive: true, force: true });
      await install(view, []);
    }
    if (build !== undefined) await execute(view, build, `${release} cannot be built`);
  } finally {
    await view.close();
  }
}

/** Whether one of a folder's files matches its pattern. */
function matchesAny(folder: string, patterns: Readonly<Record<string, RegExp>>): boolean {
  return Object.entries(patterns).some(
    ([name, pattern]) =>
      existsSync(join(folder, name)) && pattern.test(readFileSync(join(folder, name), 'utf8')),
  );
}

/** Whether a package in a folder has one of the scripts `own`, or a dependency one of the `others`. It follows no link. */
function hasScript(folder: string, own: readonly string[], others: readonly string[]): boolean {
  return readdirSync(folder, { withFileTypes: true }).some((entry) => {
    const { name } = entry;
    if (entry.isDirectory())
      return hasScript(join(folder, name), name === 'node_modules' ? others : own, others);
    // This file implies the script `node-gyp rebuild`.
    if (name === 'binding.gyp') return own.includes('install');
    return (
      name === 'package.json' && own.some((script) => manifestAt(folder)['scripts']?.[script] !== undefined)
    );
  });
}

/** Returns the first way to start a package manager that exists. Corepack provides the version in `packageManager`. */
function commandOf(
  { name, version }: PackageManager,
  env: Host['environment'],
): readonly [string, ...string[]] | undefined {
  const find = (program: string, ...args: string[]) => {
    const files = (env['PATH'] ?? '').split(delimiter).map((each) => resolve(each, program));
    // On Windows, the shell searches.
    const file = process.platform === 'win32' ? program : files.find((each) => existsSync(each));
    return file === undefined ? undefined : ([file, ...args] as const);
  };
  if (version === undefined || name === 'npm' || name === 'bun') return find(name);
  // pnpm switches to that version by itself, and Yarn 1 refuses a project of a later Yarn.
  return name === 'yarn' && !version.startsWith('1.')
    ? (find('corepack', name) ?? find(name))
    : (find(name) ?? find('corepack', name));
}

/** Runs a command in a view or on the real machine, and returns its output if it fails, or else null. */
async function failureOf(
  view: ScriptView | null,
  argv: readonly [string, ...string[]],
  cwd: string,
  env: Host['environment'],
): Promise<string | null> {
  // On Windows, package managers are shell scripts. No argument comes from the user.
  const options = { cwd, env, shell: process.platform === 'win32' };
  const child: ScriptProcess = view?.spawn(argv, options) ?? spawn(argv[0], argv.slice(1), options);
  child.stdin?.end();
  const outputs = [child.stdout, child.stderr].map(async (stream) => stream && text(stream));
  const code = await new Promise((end) => void child.on('close', end).on('error', end));
  return code === 0 ? null : code instanceof Error ? code.message : (await Promise.all(outputs)).join('\n');
}

function lastLinesOf(output: string): readonly string[] {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  // npm ends its error with its help.
  const help = lines.findIndex((line) => line.includes('Clean install a project'));
  return (help < 0 ? lines : lines.slice(0, help)).slice(-LAST_LINES);
}
