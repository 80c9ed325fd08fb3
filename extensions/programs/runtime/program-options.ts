import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Duration } from '../../../sim/index.ts';
import type { InitialFiles } from '../../../platform/programs/loadable-process.ts';

/** Options of {@link program}. */
export interface ProgramOptions {
  /** Entry file of the next version. Seeds then upgrade and downgrade the node, keeping its disk. */
  readonly next?: string;
  /** Command-line arguments after the file name. Default: none. */
  readonly args?: readonly string[];
  /**
   * The program's working directory, relative to the module that calls `program`, such as `'.'`. The project
   * is then mounted at `/app` on the simulated machine, with its folder structure intact. By default, the
   * program starts in `/`, which holds the files of both its own folder and the project's root.
   */
  readonly cwd?: string;
  /**
   * Packages whose native addons may run for real, in addition to bcrypt, argon2 and the other defaults: `['re2']`. An
   * addon must only compute: its files, sockets, clock and random numbers would be those of the real machine.
   */
  readonly addons?: readonly string[];
  /**
   * Modules to load instead of packages, relative to the calling module: `{ sharp: './mock-sharp.js' }`. The replacement
   * itself can import the original.
   */
  readonly replace?: Readonly<Record<string, string>>;
  /** Environment variables. Nothing is inherited from the real environment. */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * Maps the module's exports to the JSON that properties read with `world.state(name)`. A bigint becomes a
   * number, or a string if it is too large. Default: the state is `{}`.
   */
  readonly state?: (exports: never) => unknown;
  /** The npm packages that `--coverage` measures beside the project's own files. Default: none. */
  readonly coverage?: readonly string[];
  /** Files on the disk at the first start, by path: `{ 'config.json': '{}' }`. The program itself is in `/`. */
  readonly files?: InitialFiles;
  /** Files with environment variables, as for `node --env-file`: a later file overrides an earlier one, and `env` overrides both. */
  readonly envFile?: string | readonly string[];
  /** Delay before a restart after an exit with an error or a signal. Default: `'1s'`. */
  readonly restartAfter?: Duration;
  /**
   * `false` disables restarts. A duration is like {@link ProgramOptions.restartAfter}, but also accepts every uncaught
   * error that does not show faulty code, unless `tolerate` is given.
   */
  readonly restart?: Duration | false;
  /**
   * The uncaught errors that are expected, as parts or patterns of their message or code, or of a cause's:
   * `['ECONNREFUSED', /terminat/]`. All others violate `no-crash`. An entry can also name a command, an addon or an API that
   * the simulation lacks, and without which the program behaves in the same way: `['the command git']`.
   */
  readonly tolerate?: readonly (string | RegExp)[];
  /**
   * Name of a shared machine. Programs on it share the disk, loopback, process ids, clock and power, but remain
   * separate nodes. Default: its own machine.
   */
  readonly machine?: string;
  /** Shared disks, as node names by mount point: `{ '/shared': 'nas' }`. */
  readonly mounts?: Readonly<Record<string, string>>;
}

/** Resolves a path or `file:` URL against the folder of the module that specified it. */
export function pathOf(path: string, folder = ''): string {
  return path.startsWith('file:') ? fileURLToPath(path) : resolve(folder, path);
}
