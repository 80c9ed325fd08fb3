import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, posix } from 'node:path';
import { betterSqlite3 } from '../../databases/sqlite/better-sqlite3.ts';
import { unsupportedError } from '../../node/unsupported/unsupported.ts';
import { program } from '../current.ts';
import { packageRootOf } from '../modules/project-layout.ts';
import { manifestIn } from '../start/package-manifest.ts';
import { wrapAddon } from './addon-calls.ts';
import { KNOWN_ADDONS, OPTIONAL_ADDONS } from './known-addons.ts';
import { PRISMA_HINT } from './prisma.ts';

/** A `.node` file that a program loads. */
export interface Addon {
  /** The addon's path on the simulated machine. */
  readonly path: string;
  /** The addon's path on the real machine, or null if the file exists only on the simulated disk. */
  readonly realPath: string | null;
  /** The simulated paths of the modules through which the addon was imported, nearest first. */
  readonly importers: readonly string[];
}

/** A trace note: a program was refused an addon. Reports show it even if the program catches the error. */
export interface AddonNote {
  readonly kind: 'addon-refused';
  /** The addon's package name, followed by the chain of its importers. */
  readonly addon: string;
  readonly hint: string;
}

/** Addons that Lockstep implements itself, by file name. */
const SIMULATED: ReadonlyMap<string, () => object> = new Map([['better_sqlite3.node', betterSqlite3]]);

/** From version 13 on, better-sqlite3 names its binaries after their platforms. */
const PREBUILT_SQLITE = /\/better-sqlite3\/prebuilds\/[\w-]+\.node$/;

/** The names of packages that only hold the binary of another one. */
const PLATFORM_PACKAGE = /[-/](?:linux|linuxmusl|darwin|win32)-(?:x64|arm64)(?:-\w+)?$/;

/** Returns `module.exports` of a native addon, or refuses it. */
export function loadAddon({ path, realPath, importers }: Addon): unknown {
  const simulated = PREBUILT_SQLITE.test(path) ? betterSqlite3 : SIMULATED.get(posix.basename(path));
  if (simulated !== undefined) return simulated();
  const name = expectAllowed(path, importers, loadAddon);
  if (realPath === null) throw refuseAddon(path, 'The file is not part of the project.', loadAddon);
  return wrapAddon(loadReal(name, realPath, realPath), name, realPath, KNOWN_ADDONS.get(name) ?? {});
}

/**
 * Returns a program's replacement for a package that searches for `.node` files, such as `bindings`. The
 * replacement runs the installed package on the real machine, where those files are.
 */
export function addonFinder(finderName: string): (request?: unknown) => unknown {
  return function find(request) {
    const simulated = SIMULATED.get(posix.basename(String(request)));
    if (simulated !== undefined) return simulated();
    const { loader } = program();
    const importers = loader?.importers() ?? [];
    const isFolder = finderName !== 'bindings' && typeof request === 'string';
    const [caller = '/'] = importers;
    const real = isFolder ? loader?.realPath(posix.join(request, 'package.json')) : loader?.realPath(caller);
    const name = expectAllowed(
      isFolder ? posix.join(request, 'package.json') : caller,
      isFolder ? [] : importers,
      find,
      importers,
    );
    if (typeof real !== 'string') throw refuseAddon(name, 'The file is not part of the project.', find);
    const root = packageRootOf(dirname(real));
    const options = typeof request === 'string' ? { bindings: request } : (request as object | undefined);
    const addon = loadReal(
      name,
      real,
      finderName,
      finderName === 'bindings' ? { ...options, module_root: root } : root,
    );
    return wrapAddon(addon, name, root, KNOWN_ADDONS.get(name) ?? {});
  };
}

const PROBE = `
const [from, specifier, argument] = JSON.parse(process.argv[1]);
try {
  const exported = require('node:module').createRequire(from)(specifier);
  if (argument !== null) exported(argument);
} catch {}
process.exit(0);`;
/**
 * For each trial load of an addon in a child process, the signal or exit code that ended that process, or null
 * if it survived. Windows reports a crash only by its exit code.
 */
const crashes = new Map<string, string | null>();

/**
 * Loads a native addon on the real machine, or calls a package that searches for one with `argument`. A child
 * process tries it first, because an addon built for a newer Node would crash Lockstep without a message.
 */
function loadReal(name: string, from: string, specifier: string, argument: unknown = null): unknown {
  const call = JSON.stringify([from, specifier, argument]);
  if (!crashes.has(call)) {
    const { signal, status } = spawnSync(process.execPath, ['-e', PROBE, call], { stdio: 'ignore' });
    crashes.set(call, signal ?? (status ? `exit code ${status}` : null));
  }
  const crash = crashes.get(call);
  if (crash !== null)
    throw refuseAddon(
      name,
      `Loading it crashes Node ${process.version} with ${crash}, also without Lockstep: use a newer Node, or rebuild it.`,
      loadReal,
    );
  const exported: unknown = createRequire(from)(specifier);
  return argument === null ? exported : (exported as (argument: unknown) => unknown)(argument);
}

function refuseAddon(addon: string, hint: string, callee: (...args: never[]) => unknown): Error {
  const refused = program();
  refused.kernel.note({ kind: 'addon-refused', addon, hint } satisfies AddonNote);
  // Packages catch the refusal, and throw an error of their own that blames the installation.
  refused.addonHint = `${refused.name} was refused the native addon ${addon}. ${hint}`;
  return unsupportedError(`the native addon ${addon}`, hint, callee);
}

const packageNames = new Map<string, string | null>();

/** The package that a machine path belongs to; null for the project's own files. */
function packageOf(path: string): string | null {
  const { loader } = program();
  const real = loader?.realPath(path) ?? null;
  if (real === null || loader?.project.layout.isOwn(real) !== false) return null;
  if (!packageNames.has(real)) {
    const [folder = '', installedAs = ''] =
      /^.*[/\\]node_modules[/\\]((?:@[^/\\]+[/\\])?[^/\\]+)/.exec(real) ?? [];
    packageNames.set(real, manifestIn(folder).name ?? installedAs);
  }
  return packageNames.get(real) ?? null;
}

/**
 * Checks that an addon is allowed, and returns its name as the option `addons` spells it. `chain` lists the
 * importing modules for the error message, nearest first. @throws if the addon is not allowed
 */
function expectAllowed(
  path: string,
  importers: readonly string[],
  callee: (...args: never[]) => unknown,
  chain = importers,
): string {
  const { loader } = program();
  const holder = packageOf(path);
  // Name the package that users know: `sharp` rather than `@img/sharp-linux-x64`.
  const owner =
    holder !== null && PLATFORM_PACKAGE.test(holder)
      ? (importers.map(packageOf).find((each) => each !== holder) ?? holder)
      : holder;
  const name = owner ?? (path.endsWith('.node') ? posix.basename(path) : (manifestNameAt(path) ?? path));
  if (KNOWN_ADDONS.has(name) || loader?.project.addons.includes(name) === true) return name;
  const outside = chain.filter((each) => owner === null || ![owner, holder].includes(packageOf(each)));
  const own = outside.findIndex((each) => packageOf(each) === null);
  const route = new Set(
    (own < 0 ? outside : outside.slice(0, own + 1)).map(
      (each) => packageOf(each) ?? posix.relative(program().files.directory, each),
    ),
  );
  const addon = route.size === 0 ? name : `${name} (imported by ${[...route].join(' < ')})`;
  const hint = /query_engine/.test(path)
    ? PRISMA_HINT
    : `If it only computes, allow it: program(…, { addons: ['${name}'] }). Otherwise replace it with a module of your own: program(…, { replace: { '${name}': './mock.js' } }).`;
  throw OPTIONAL_ADDONS.has(name)
    ? unsupportedError(`the native addon ${addon}`, hint, callee)
    : refuseAddon(addon, hint, callee);
}

function manifestNameAt(path: string): string | undefined {
  const real = program().loader?.realPath(path) ?? null;
  return real === null ? undefined : manifestIn(packageRootOf(dirname(real))).name;
}
