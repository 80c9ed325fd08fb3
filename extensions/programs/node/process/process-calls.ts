import { parseEnv } from 'node:util';
import { Readable } from 'node:stream';
import { format } from 'node:util';
import { systemError } from '../../os/disk/system-error.ts';
import { notify } from '../../os/processes/notify.ts';
import { loadAddon } from '../../runtime/addons/load-addon.ts';
import { ExitError, program } from '../../runtime/current.ts';
import { log } from '../../runtime/log.ts';
import {
  NON_TERMINATING_SIGNALS,
  SIGNAL_NUMBERS,
  STOP_SIGNALS,
  toSignalName,
} from '../../runtime/signals.ts';
import { parseFileMode, pathOf } from '../fs/arguments.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import { findOrNull } from '../fs/lookup.ts';
import { sync } from '../fs/sync.ts';
import { expectBoolean, invalidType, unknownSignal } from '../internal/argument-errors.ts';
import { withDetailsOf } from '../internal/function-details.ts';
import { unsupported, unsupportedFunction } from '../unsupported/unsupported.ts';
import { getActiveHandles, getActiveResourcesInfo } from './active-resources.ts';
import { logWarning } from './console.ts';
import { binding } from './process-bindings.ts';
import { processUsers } from './process-users.ts';
import { finalization } from './finalization.ts';
import { MAY, isPermitted } from '../../os/disk/permissions.ts';

const UNSUPPORTED_HINTS: Readonly<Record<string, string>> = {
  abort: 'Use process.exit.',
  execve: "Start the other program as a node of its own: program('./other.ts').",
};

/** Error codes of `kill`, by errno. */
const KILL_ERRORS: Readonly<Record<number, string>> = { [-3]: 'ESRCH', [-22]: 'EINVAL' };
const [NO_SUCH_PROCESS, INVALID] = [-3, -22];

/** `process._kill`: sends a signal by number to this program or another on its machine. Returns 0 or an errno. */
function sendSignal(pid: number, number: number): number {
  const signal = number === 0 ? null : toSignalName(number);
  if (signal === undefined) return INVALID;
  const own = program();
  if (pid < 0 && own.kernel.host.processWith(-pid) !== undefined)
    return unsupported('process.kill with a process group', 'Send the signal to each process.', kill);
  // Pid 0 is the caller's process group.
  const found = pid === 0 || pid === own.process.pid ? own : own.kernel.host.processWith(pid);
  if (found === undefined) {
    // A process does not count as exited before all its file operations are visible.
    own.kernel.spend(own.files.disk.timeline?.waitAt(own.kernel.now) ?? 0);
    return NO_SUCH_PROCESS;
  }
  if (signal === null) return 0;
  if (STOP_SIGNALS.includes(signal))
    return unsupported(`process.kill with ${signal}`, 'Use SIGTERM or SIGKILL.', kill);
  const end = (): void => found.termination.signal(found.process, signal);
  if (found === own && own.process.listenerCount(signal) === 0 && !NON_TERMINATING_SIGNALS.includes(signal)) {
    end();
    throw new ExitError();
  }
  notify(found, end, 0);
  return 0;
}

/** `process.kill`. Calls `process._kill`, which some packages patch. */
function kill(this: unknown, pid: unknown, given?: unknown): true {
  const isNumber = pid !== null && Number(pid) === (Number(pid) | 0);
  if (!isNumber) throw invalidType('pid', 'of type number', pid);
  const isCode = typeof given === 'number';
  const name = isCode ? undefined : toSignalName(given || 'SIGTERM');
  if (!isCode && name === undefined) throw unknownSignal(given);
  const send = Reflect.get(program().process, '_kill') as typeof sendSignal;
  const errno = send(Number(pid), isCode ? given : (SIGNAL_NUMBERS[name ?? ''] ?? 0));
  if (errno === 0) return true;
  const code = KILL_ERRORS[errno] ?? 'UNKNOWN';
  throw Object.assign(new Error(`kill ${code}`), { errno, code, syscall: 'kill' });
}

type EnvParser = (bytes: Buffer) => NodeJS.Dict<string>;

/** Node's parser of env files, which accepts less than dotenv's. */
export const parseAsNode: EnvParser = (bytes) => parseEnv(String(bytes));

function loadEnvFile(path: unknown = '.env'): void {
  loadVariables(path, parseAsNode);
}

/** Reads environment variables from a file, without overwriting those that are already set. */
export function loadVariables(path: unknown, parse: EnvParser): void {
  const { env } = program().process;
  for (const [name, value] of Object.entries(parse(Buffer.from(sync.readFileSync(pathOf(path))))))
    if (!(name in env)) Object.assign(env, { [name]: value });
}

function dlopen(module: { exports: unknown }, filename: string): void {
  const { loader, files } = program();
  const path = files.absolutePath(filename);
  module.exports = loadAddon({
    path,
    realPath: loader?.realPath(path) ?? null,
    importers: loader?.importers() ?? [],
  });
}

/** The working directory that `cwd` has last found. Node asks the system again only after `chdir`. */
const knownDirectory = new ProgramLocal(() => '/');

function cwd(): string {
  const { directory } = program().files;
  if (knownDirectory.get() !== directory && findOrNull('stat', directory, 'target') === null) {
    const message =
      'ENOENT: process.cwd failed with error no such file or directory, the current working directory was likely removed without changing the working directory, uv_cwd';
    throw Object.assign(new Error(message), { errno: -2, code: 'ENOENT', syscall: 'uv_cwd' });
  }
  knownDirectory.set(directory);
  return directory;
}

function chdir(directory: unknown): void {
  if (typeof directory !== 'string') throw invalidType('directory', 'of type string', directory);
  const { files } = program();
  const kind = sync.statSync(directory, { throwIfNoEntry: false })?.isDirectory();
  if (kind !== true)
    throw systemError(kind === undefined ? 'ENOENT' : 'ENOTDIR', 'chdir', files.directory, directory);
  if (!isPermitted(files.find('chdir', directory), MAY.EXECUTE))
    throw systemError('EACCES', 'chdir', files.directory, directory);
  files.directory = files.absolutePath(directory);
}

const ALL_PERMISSIONS = 0o777;

function umask(mask?: unknown): number {
  const { files } = program();
  const before = files.umask;
  if (mask !== undefined) files.umask = parseFileMode(mask, 'mask') & ALL_PERMISSIONS;
  return before;
}

interface WarningOptions {
  readonly type?: unknown;
  readonly code?: unknown;
  readonly detail?: unknown;
  readonly ctor?: unknown;
}

type Callee = (...given: never[]) => unknown;

const isFunction = (value: unknown): value is Callee => typeof value === 'function';

/** Normalizes the arguments of `emitWarning` to options. */
function warningOptions(given: readonly unknown[]): WarningOptions {
  const [type, code, ctor] = given;
  if (typeof type === 'object' && type !== null && !Array.isArray(type)) {
    const options = type as WarningOptions;
    return { ...options, type: options.type || 'Warning' };
  }
  if (isFunction(type)) return { type: 'Warning', ctor: type };
  return isFunction(code) ? { type, ctor: code } : { type, code, ctor };
}

/** `process.emitWarning`: logs the warning and emits it in the next tick. */
function emitWarning(warning: unknown, ...given: unknown[]): void {
  const { process: own } = program();
  const { noDeprecation, throwDeprecation } = own as { noDeprecation?: boolean; throwDeprecation?: boolean };
  if (noDeprecation && given[0] === 'DeprecationWarning') return;
  const { type, code, detail, ctor } = warningOptions(given);
  for (const [name, value] of Object.entries({ type, code }))
    if (value !== undefined && typeof value !== 'string') throw invalidType(name, 'of type string', value);
  if (typeof warning !== 'string' && !(warning instanceof Error))
    throw invalidType('warning', 'of type string or an instance of Error', warning);
  const error = typeof warning === 'string' ? new Error(warning) : warning;
  if (typeof warning === 'string') {
    error.name = (type as string | undefined) || 'Warning';
    if (code !== undefined) Object.assign(error, { code });
    if (typeof detail === 'string') Object.assign(error, { detail });
    Error.captureStackTrace(error, isFunction(ctor) ? ctor : emitWarning);
  }
  if (error.name === 'DeprecationWarning') {
    if (noDeprecation) return;
    if (throwDeprecation) {
      process.nextTick(() => {
        throw error;
      });
      return;
    }
  }
  process.nextTick(() => {
    if (own.env['NODE_NO_WARNINGS'] !== '1') logWarning(own.stderr, error);
    own.emit('warning', error);
  });
}

function setUncaughtExceptionCaptureCallback(capture: unknown): void {
  const { termination } = program();
  if (capture !== null && typeof capture !== 'function')
    throw invalidType('fn', 'of type function or null', capture);
  if (capture !== null && termination.capture !== null)
    throw Object.assign(
      new Error(
        '`process.setupUncaughtExceptionCapture()` was called while a capture callback was already active',
      ),
      { code: 'ERR_UNCAUGHT_EXCEPTION_CAPTURE_ALREADY_SET' },
    );
  termination.capture = capture as (error: unknown) => void;
}

/** Implements `process.ref` and `process.unref`. */
function callRefMethod(target: unknown, name: 'ref' | 'unref'): void {
  const object = Object(target) as object;
  const method: unknown = Reflect.get(object, Symbol.for(`nodejs.${name}`)) ?? Reflect.get(object, name);
  if (typeof method === 'function') Reflect.apply(method, target, []);
}

/** The fields of `process.resourceUsage()`, all 0. */
const NO_USAGE = Object.fromEntries(
  `userCPUTime systemCPUTime maxRSS sharedMemorySize unsharedDataSize unsharedStackSize minorPageFault majorPageFault swappedOut
  fsRead fsWrite ipcSent ipcReceived signalsCount voluntaryContextSwitches involuntaryContextSwitches`
    .split(/\s+/)
    .map((name) => [name, 0]),
);

/** The functions of `process` whose implementation is shared by all programs. */
export const processCalls = withDetailsOf(process, {
  ...processUsers,
  ...Object.fromEntries(
    Object.entries(UNSUPPORTED_HINTS).map(([name, hint]) => [
      name,
      unsupportedFunction(`process.${name}`, hint),
    ]),
  ),
  binding,
  availableMemory: (): number => 2 ** 30,
  chdir,
  constrainedMemory: (): number => 2 ** 31,
  cwd,
  dlopen,
  emitWarning,
  _fatalException: unsupportedFunction('process._fatalException', 'Throw the error in a callback.'),
  _getActiveHandles: getActiveHandles,
  _getActiveRequests: (): unknown[] => [],
  finalization,
  getActiveResourcesInfo,
  hasUncaughtExceptionCaptureCallback: (): boolean => program().termination.capture !== null,
  kill,
  _kill: sendSignal,
  loadEnvFile,
  ref: (target: unknown): void => callRefMethod(target, 'ref'),
  unref: (target: unknown): void => callRefMethod(target, 'unref'),
  resourceUsage: (): object => ({ ...NO_USAGE, maxRSS: 64_000 }),
  _rawDebug: (...values: unknown[]): void => log('error', format(...values)),
  openStdin(): unknown {
    const { stdin } = program().process;
    return stdin.resume();
  },
  setSourceMapsEnabled(isEnabled: unknown): void {
    expectBoolean('enabled', isEnabled);
    Reflect.defineProperty(program().process, 'sourceMapsEnabled', { value: isEnabled });
  },
  setUncaughtExceptionCaptureCallback,
  umask,
});

/**
 * Returns `this`. It implements `ref` and `unref` of the standard streams, which never keep a program alive.
 */
export function returnThis<T>(this: T): T {
  return this;
}

/** Creates `process.stdin`: a stream that ends without any data. */
export function createEmptyStdin(): Readable {
  const input = new Readable({
    read() {
      this.push(null);
    },
  });
  return Object.assign(input, { fd: 0, ref: returnThis, unref: returnThis });
}
