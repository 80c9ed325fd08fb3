import { basename, dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { codeOf, withNext } from './modules/code.ts';
import type { Code } from './modules/code.ts';
import type { InitialFiles } from '../os/disk/initial-files.ts';
import type { EarlierRelease, FolderOf, ProgramProcess } from './load-programs.ts';
import { checkedMounts } from '../os/machines/mounts.ts';
import { processOf } from './program-process.ts';
import { restartDelay } from './restart.ts';
import type { Duration } from './duration.ts';
import type { RunningProgram } from './running-program.ts';

/** How a program is started. */
export interface ProgramOptions {
  /** The file of its next version: seeds then upgrade the node to that, on the disk that it has, and take it back. */
  readonly next?: string;
  /** What follows the file's name on its command line. */
  readonly args?: readonly string[];
  /** Its environment variables: these and no others. */
  readonly env?: Readonly<Record<string, string>>;
  /** What properties see of it, as JSON, made from what its module exports. Absent: nothing. */
  readonly state?: (exports: never) => unknown;
  /** What is on its disk at the first start, by path: `{ 'config.json': '{}' }`. The program itself lies in `/`. */
  readonly files?: InitialFiles;
  /** Files with environment variables, as for `node --env-file`. Variables of `env` are stronger. */
  readonly envFile?: string | readonly string[];
  /**
   * After how long it starts again when it has exited with an error or was killed: `'1s'` if nothing is said; `false`: never. An
   * error that nothing catches violates _no-crash_, unless a time is given here: then the program may end by it.
   */
  readonly restart?: Duration | false;
  /**
   * Programs that name the same machine share its disk, loopback, process ids, clock and power. Each stays a node with its own requests,
   * state and faults. Absent: it has a machine of its own.
   */
  readonly machine?: string;
  /** The shared disks that it uses, as names of nodes by the folders at which it finds them: `{ '/shared': 'nas' }`. */
  readonly mounts?: Readonly<Record<string, string>>;
}

/**
 * An ordinary Node program as a node: `file` is started as `node FILE` would start it, on a simulated machine. The path is taken
 * from the folder of the module that calls this.
 *
 * ```ts
 * export default defineSystem({
 *   nodes: { server: program('./server.ts'), ann: program('./client.ts', { args: ['ann'] }) },
 *   properties: [always('at most one holder', oneHolder)],
 * });
 * ```
 */
export function program(file: string, options: ProgramOptions = {}): ProgramProcess {
  expectKnown('program', options, [
    'args',
    'env',
    'envFile',
    'state',
    'files',
    'restart',
    'machine',
    'mounts',
    'next',
  ]);
  const calledHere = new Error('called here');
  const { next } = options;
  if (next !== undefined && typeof next !== 'string')
    throw new TypeError("program: next must be the file of the next version, such as './next/server.ts'");
  const { args = [], env = {}, envFile = [], files = {}, restart, state, machine, mounts = {} } = options;
  restartDelay(restart);
  if (machine !== undefined && (typeof machine !== 'string' || machine === ''))
    throw new TypeError("program: machine must be a name, such as 'host'");
  const placement = {
    ...(machine !== undefined && { machine }),
    mounts: checkedMounts(mounts),
    statedAt: calledHere,
  };
  const seen = ({ exports, hasLoaded }: RunningProgram): unknown => {
    try {
      return state?.(exports as never);
    } catch (error) {
      // A module that waits for something at its top level does not export everything yet.
      if (hasLoaded) throw error;
      return undefined;
    }
  };
  const invocation = {
    file: `/${basename(file)}`,
    args,
    env,
    envFiles: [envFile].flat(),
    files,
    restart,
    ...placement,
  };
  const load = async (folderOf: FolderOf = folderInStack, earlier?: EarlierRelease): Promise<Code> => {
    const folder = folderOf(calledHere);
    const released = (await earlier?.program(pathOf(file, folder))) ?? null;
    const old = await codeOf(released ?? pathOf(file, folder));
    if (next === undefined && released === null) return old;
    const present = next ?? file;
    return withNext(old, { code: await codeOf(pathOf(present, folder)), file: `/${basename(present)}` });
  };
  return { ...processOf(load, invocation, state === undefined ? null : seen), takesCalls: true };
}

/**
 * A node that only does what the plan asks it for, such as `{ url: 'http://server:8080/lock', json: { client: 'ann' } }`. Properties
 * see its last request and the answer. For `https:`, `env` and `files` can name the authority that it trusts.
 *
 * ```ts
 * nodes: { server: program('./server.ts'), ann: httpClient() },
 * requests: { ann: [{ url: 'http://server:8080/lock', json: { client: 'ann' } }] },
 * ```
 */
export function httpClient(options: Pick<ProgramOptions, 'env' | 'files'> = {}): ProgramProcess {
  expectKnown('httpClient', options, ['env', 'files']);
  const { env = {}, files = {} } = options;
  const nothing: Code = { digest: '', hasAssertions: false, start: () => NOTHING };
  const invocation = { file: '/client.js', args: [], env, files };
  const client = processOf(
    () => Promise.resolve(nothing),
    invocation,
    ({ lastAnswer }) => lastAnswer ?? NOTHING,
  );
  return { ...client, isClient: true };
}

const NOTHING = {};

/**
 * A misspelt option would be ignored, and the program tested otherwise than its caller thinks.
 *
 * @throws {TypeError} that names it
 */
export function expectKnown(caller: string, options: object, names: readonly string[]): void {
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`${caller}: there is no option '${unknown}'; there are ${names.join(', ')}`);
}

/** The path of a file that a module in a folder names. */
export function pathOf(path: string, folder = ''): string {
  return path.startsWith('file:') ? fileURLToPath(path) : resolve(folder, path);
}

/** The folder of the module that has called {@link program}, by the error that was made there. */
export function folderInStack({ stack = '' }: Error): string | undefined {
  const [, , caller = ''] = stack.split('\n');
  const [, place] = /\(?((?:file:)?\/.*?):\d+:\d+\)?$/.exec(caller) ?? [];
  return place === undefined ? undefined : dirname(place.startsWith('file:') ? fileURLToPath(place) : place);
}
