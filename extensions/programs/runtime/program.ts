import { basename, dirname } from 'node:path';
import { parseRealFrame } from './real-frame.ts';
import type { Code } from './modules/code.ts';
import type {
  EarlierRelease,
  FolderOf,
  ProgramProcess,
  PatchedFiles,
} from '../../../platform/programs/loadable-process.ts';
import { validateMounts } from '../os/machines/mounts.ts';
import { createProgramProcess } from './program-process.ts';
import { programCode } from './start/program-code.ts';
import { restartOptionsOf } from './restart.ts';
import type { RunningProgram } from './running-program.ts';
import { programsRestart } from '../properties/programs-restart.ts';
import { program as current } from './current.ts';
import { expectKnown } from '../../../sim/primitives/values/expect-known.ts';
import { validateSessionOptions, httpSessionOf } from './requests/http-session.ts';
import type { HttpRequest } from './requests/request-types.ts';
import type { ProgramOptions } from './program-options.ts';
import { BEHIND_PROXY } from '../os/tcp/addresses.ts';

/**
 * The arguments of the {@link program} call that created a node, for starting the same program on the real
 * machine.
 */
export interface ProgramCall {
  readonly entry: string;
  readonly options: ProgramOptions;
  /** The folder of the calling module. It is known once the node is loaded. */
  folder: string | undefined;
  /** Returns the real files of the program's modules, once the node is loaded. */
  moduleFiles?: (() => readonly string[]) | undefined;
}

/**
 * A node that runs an ordinary Node program on a simulated machine, as `node FILE` would. `file` is relative to the
 * calling module. It can also be the project's start command, such as `'npm start'` or `'tsx src/server.ts'`, which
 * starts in `cwd` or else in the nearest folder with a `package.json`.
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
    'cwd',
    'env',
    'envFile',
    'state',
    'files',
    'restartAfter',
    'restart',
    'tolerate',
    'machine',
    'mounts',
    'next',
    'addons',
    'coverage',
    'replace',
  ]);
  const calledHere = new Error('called here');
  const { next, cwd, addons = [], coverage = [], replace = {} } = options;
  if (!Array.isArray(coverage) || coverage.some((name) => typeof name !== 'string'))
    throw new TypeError("program: coverage must be a list of package names, such as ['lru-cache']");
  if (!Array.isArray(addons) || addons.some((name) => typeof name !== 'string'))
    throw new TypeError("program: addons must be a list of package names, such as ['re2']");
  if (
    Object(replace) !== replace ||
    Array.isArray(replace) ||
    Object.values(replace).some((path) => typeof path !== 'string')
  )
    throw new TypeError(
      "program: replace must map package names to files, such as { sharp: './mock-sharp.js' }",
    );
  if (cwd !== undefined && typeof cwd !== 'string')
    throw new TypeError("program: cwd must be a folder of the project, such as '.'");
  if (next !== undefined && typeof next !== 'string')
    throw new TypeError("program: next must be the file of the next version, such as './next/server.ts'");
  const { args = [], env = {}, envFile = [], files = {}, state, machine, mounts = {} } = options;
  const restartOptions = restartOptionsOf('program', options);
  if (machine !== undefined && (typeof machine !== 'string' || machine === ''))
    throw new TypeError("program: machine must be a name, such as 'host'");
  const placement = {
    ...(machine !== undefined && { machine }),
    mounts: validateMounts(mounts),
    statedAt: calledHere,
  };
  const seen = ({ exports, hasLoaded }: RunningProgram): unknown => {
    try {
      return state?.(exports as never);
    } catch (error) {
      // A module that is suspended at a top-level `await` has not initialized all its exports yet.
      if (hasLoaded) throw error;
      return undefined;
    }
  };
  const invocation = {
    file: `/${basename(file)}`,
    args,
    env,
    envFiles: [envFile].flat().reverse(),
    files,
    ...restartOptions,
    ...placement,
  };
  const call: ProgramCall = { entry: file, options, folder: undefined };
  const load = async (
    folderOf: FolderOf = folderInStack,
    earlier?: EarlierRelease,
    patched?: PatchedFiles,
  ): Promise<Code> => {
    const code = await programCode(file, options, (call.folder = folderOf(calledHere)), earlier, patched);
    call.moduleFiles = code.moduleFiles;
    return code;
  };
  const process = createProgramProcess(load, invocation, state === undefined ? null : seen);
  const node = {
    ...process,
    takesCalls: true,
    // The rest of a paused callback runs ahead of the world, so it would miss what other programs write meanwhile.
    pausesInStep: machine === undefined && Object.keys(mounts).length === 0,
    hasUserState: state !== undefined,
    instanceOf: file,
    properties: () => [...(process.properties?.() ?? []), programsRestart],
    call,
  } as const;
  return node;
}

/** Options of {@link httpClient}. */
export interface HttpClientOptions extends Pick<ProgramOptions, 'env' | 'files'> {
  /**
   * Whether the client keeps cookies as a browser does. A request's own `cookie` header takes precedence.
   * Default: true.
   */
  readonly cookies?: boolean;
  /**
   * A login request that the client sends before its first request, and again after a 401 response. Unless
   * `headers` is given, a field of the login response such as `token` or `access_token` is sent as a bearer
   * token. Default: no login.
   */
  readonly login?: HttpRequest;
  /** Headers for all other requests, which can use fields of the login's response: `{ 'x-token': '{data.key}' }`. */
  readonly headers?: Readonly<Record<string, string>>;
}

/**
 * A node that only sends the plan's HTTP requests. Its state is its last request and response. For `https:`, pass the
 * CA certificate in `files` and name it in `env.NODE_EXTRA_CA_CERTS`.
 *
 * ```ts
 * nodes: { server: program('./server.ts'), ann: httpClient() },
 * requests: { ann: [{ url: 'http://server:8080/lock', json: { client: 'ann' } }] },
 * ```
 */
export function httpClient(options: HttpClientOptions = {}): ProgramProcess {
  expectKnown('httpClient', options, ['env', 'files', 'cookies', 'login', 'headers']);
  const { env = {}, files = {} } = options;
  const sessionOptions = validateSessionOptions(options);
  const start = (): object => {
    const own = current();
    own.httpSession = httpSessionOf(own.kernel, sessionOptions);
    return NOTHING;
  };
  const nothing: Code = { digest: '', hasAssertions: false, start };
  const invocation = { file: '/client.js', args: [], env, files };
  const client = createProgramProcess(
    () => Promise.resolve(nothing),
    invocation,
    ({ lastCompletedRequest }) => lastCompletedRequest ?? NOTHING,
  );
  return { ...client, ...BEHIND_PROXY, isClient: true };
}

const NOTHING = {};

export { expectKnown };

/**
 * Returns the folder of the module that called {@link program}, from the stack of an error created in that
 * call.
 */
export function folderInStack({ stack = '' }: Error): string | undefined {
  const [, , caller = ''] = stack.split('\n');
  const frame = parseRealFrame(caller);
  return frame === null ? undefined : dirname(frame.file);
}
