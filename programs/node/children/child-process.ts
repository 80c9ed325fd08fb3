import real from 'node:child_process';
import { EventEmitter } from 'node:events';
import { Duplex } from 'node:stream';
import type { Readable, Writable } from 'node:stream';
import { inspect, promisify } from 'node:util';
import type { ExitStatus } from '../../os/processes/exit-status.ts';
import { startChild } from './start-child.ts';
import { notify } from '../../os/processes/notify.ts';
import type { ChildSource } from './start-child.ts';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { STOP_SIGNALS, toSignalName } from '../../runtime/signals.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { withUnsupportedStubs, unsupported } from '../unsupported/unsupported.ts';
import { abortError } from '../internal/abort-error.ts';
import { withCode, invalidType, unknownSignal } from '../internal/argument-errors.ts';
import { collectOutput } from './collected-output.ts';
import type { Done } from './collected-output.ts';
import { createStdinPipe } from './child-input.ts';
import { log } from '../../runtime/log.ts';
import { pathOf } from '../fs/arguments.ts';
import { publishTo } from '../diagnostics/diagnostics-channel.ts';
import { MessagePort } from './message-ports.ts';
import { NODE_ONLY_HINT, synchronousCalls } from './missing-commands.ts';
import { clearTimeout, setTimeout } from '../timers/timers.ts';

/** Options of `fork`, `spawn`, `exec` and `execFile`. */
export interface ChildOptions {
  readonly cwd?: unknown;
  readonly env?: Readonly<Record<string, string>>;
  readonly silent?: boolean;
  readonly stdio?: unknown;
  readonly signal?: AbortSignal;
  /** Milliseconds after which the child is killed. */
  readonly timeout?: number;
  /** The signal sent on timeout or abort. */
  readonly killSignal?: unknown;
  readonly serialization?: string;
  /** The value of `process.argv0` in the child process. */
  readonly argv0?: string;
  readonly execArgv?: readonly string[];
  /** Max bytes of buffered stdout, and of buffered stderr. */
  readonly maxBuffer?: number;
  readonly encoding?: string | null;
}

const NODE_PATH = '/usr/bin/node';
const START_MICROS = 40_000;
const FOR_EVER = 1e13;
const STREAMS = [1, 2] as const;

type Serialise = (message: unknown) => unknown;

const serialiseAsJson: Serialise = (message) => JSON.parse(JSON.stringify(message)) as unknown;
/**
 * The serializer for `serialization: 'advanced'`. It returns the message unchanged, because the message port
 * clones it.
 */
const passThrough: Serialise = (message) => message;

const MESSAGE_TYPES = ['string', 'object', 'function', 'number', 'boolean'];

/** One end of the IPC channel between parent and child. */
interface IpcEndpoint {
  readonly connected: boolean;
  emit(name: string, error: Error): unknown;
}

/** Implements `send` for either end of an IPC channel. `given` holds the program's arguments. */
function sendFrom(
  end: IpcEndpoint,
  port: MessagePort | null,
  serialise: Serialise,
  given: readonly unknown[],
): boolean {
  const [message] = given;
  const done = given.find((value, at) => at > 0 && typeof value === 'function') as
    | ((error: Error | null) => void)
    | undefined;
  if (!end.connected) {
    const error = withCode(new Error('Channel closed'), 'ERR_IPC_CHANNEL_CLOSED');
    process.nextTick(() => (done === undefined ? end.emit('error', error) : done(error)));
    return false;
  }
  if (message === undefined)
    throw withCode(new TypeError('The "message" argument must be specified'), 'ERR_MISSING_ARGS');
  if (!MESSAGE_TYPES.includes(typeof message))
    throw invalidType('message', 'one of type string, object, number, or boolean', message);
  port?.postMessage(serialise(message));
  if (done !== undefined) process.nextTick(done, null);
  return true;
}

const alreadyDisconnectedError = (): Error =>
  withCode(new Error('IPC channel is already disconnected'), 'ERR_IPC_DISCONNECTED');

/** Returns the name of a signal that is given by name or number. @throws if the signal is unknown */
function expectSignal(given: unknown): string {
  const name = toSignalName(typeof given === 'string' ? given.toUpperCase() : given);
  if (name === undefined) throw unknownSignal(given);
  return name;
}

type Call = (...given: unknown[]) => unknown;

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * An invalid signal. Node validates `killSignal` last, so it checks all other arguments and then throws instead of
 * spawning.
 */
const INVALID_SIGNAL = 'none';
/**
 * A working directory that cannot exist. It is passed to Node's real `spawn`, which is called only to
 * validate arguments, so that no real process can start.
 */
const INVALID_CWD = '/dev/null/nowhere';

/** Validates spawn arguments with Node's own function, `start`. @throws Node's validation error */
function expectSpawnArguments(start: unknown, [file, ...given]: readonly unknown[]): void {
  const at = given[0] === undefined || given[0] === null || Array.isArray(given[0]) ? 1 : 0;
  const values = [...given];
  if (values[at] === undefined || isRecord(values[at])) {
    const options = { ...(values[at] as { readonly cwd?: unknown } | undefined) };
    const { cwd = INVALID_CWD } = options;
    values[at] = { ...options, cwd: typeof cwd === 'string' ? INVALID_CWD : cwd, killSignal: INVALID_SIGNAL };
  }
  try {
    (start as Call)(file, ...values);
  } catch (error) {
    if (!String(error).endsWith(`Unknown signal: ${INVALID_SIGNAL}`)) throw error;
  }
  const { killSignal } = Object(given[at]) as { readonly killSignal?: unknown };
  if (killSignal !== undefined && killSignal !== null) expectSignal(killSignal);
}

/** The parent's end of a child's stdout or stderr pipe. As in Node, it behaves like a socket. */
class Output extends Duplex {
  constructor() {
    super({ allowHalfOpen: false, emitClose: false, read() {}, write: (_chunk, _encoding, done) => done() });
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    done(error);
    process.nextTick(() => this.emit('close', error !== null));
  }
}

/** The parameters of a child process. */
interface ChildStart {
  /** The command and arguments as the parent passed them. */
  readonly spawned: readonly [file: string, ...args: string[]];
  readonly source: ChildSource;
  readonly args: readonly string[];
  /** Options for the `node` executable itself. */
  readonly execArgv: readonly string[];
  readonly options: ChildOptions;
  /** The stdio mode of each file descriptor: `pipe`, `inherit`, `ignore` or `ipc`. */
  readonly stdio: readonly unknown[];
}

/** Simulates `child_process.ChildProcess` for a child that is another Node program on the same machine. */
export class ChildProcess extends EventEmitter {
  readonly pid: number;
  readonly stdin: Writable | null;
  readonly stdout: Readable | null;
  readonly stderr: Readable | null;
  readonly stdio: readonly unknown[];
  readonly spawnfile: string;
  readonly spawnargs: readonly string[];
  connected: boolean;
  declare readonly send?: (...given: unknown[]) => boolean;
  declare readonly disconnect?: () => void;
  killed = false;
  exitCode: number | null = null;
  signalCode: string | null = null;
  /** The parent's end of the IPC channel; null if `stdio` has no `ipc`. */
  private readonly port: MessagePort | null;
  /** The child itself. This object belongs to the parent, so each side runs the other's code by `notify`. */
  readonly child: RunningProgram;
  /** Never fires. While `isReferenced` is set, it keeps the parent alive until the `close` event. */
  private readonly keepAliveTimer: Timer;
  private isReferenced = true;
  private isSpawned = false;
  private readonly serialise: Serialise;
  /** Writes to the child's output on its behalf, after it has exited. */
  private readonly output: (descriptor: number, text: string) => void;

  constructor({ spawned, source, args, execArgv, options, stdio }: ChildStart) {
    super();
    const parent = program();
    const { childProcesses, kernel } = parent;
    childProcesses.processes += 1;
    this.pid = parent.process.pid + 1000 * childProcesses.processes;
    this.spawnfile = spawned[0];
    this.spawnargs = spawned;
    const [input, ...outputs] = [0, ...STREAMS].map((at) => stdio[at] ?? 'pipe');
    const given = input === 'pipe' ? createStdinPipe(() => this.child) : null;
    this.stdin = given?.stdin ?? null;
    const [stdout = null, stderr = null] = outputs.map((kind) => (kind === 'pipe' ? new Output() : null));
    this.stdout = stdout;
    this.stderr = stderr;
    this.stdio = [this.stdin, stdout, stderr];
    const [own, inside] = stdio.includes('ipc') ? MessagePort.pair() : [null, null];
    this.port = own;
    this.serialise = options.serialization === 'advanced' ? passThrough : serialiseAsJson;
    this.connected = own !== null;
    // `send` and `disconnect` exist only with an IPC channel.
    if (own !== null)
      Object.assign(this, {
        channel: { ref: () => own.ref(), unref: () => own.unref() },
        send: (...values: unknown[]) => sendFrom(this, own, this.serialise, values),
        disconnect: () => this.disconnectFrom(own),
      });
    // Messages never carry a `sendHandle`.
    own?.on('message', (message) => this.emit('message', message, undefined));
    own?.on('close', () => this.onDisconnect());
    own?.unref();
    this.keepAliveTimer = kernel.after(FOR_EVER, () => undefined, {
      hasRef: () => this.isReferenced,
      resource: 'ProcessWrap',
    });
    const { env = parent.process.env } = options;
    this.output = (descriptor, text) => {
      const kind = outputs[descriptor - 1];
      if (kind === 'inherit') log('error', text.trimEnd());
      else if (kind === 'pipe') [stdout, stderr][descriptor - 1]?.push(text);
    };
    const output = (descriptor: number, text: string): boolean => {
      const kind = outputs[descriptor - 1];
      if (kind === 'inherit') return false;
      const stream = [stdout, stderr][descriptor - 1];
      if (kind === 'pipe') notify(parent, () => stream?.push(text));
      return true;
    };
    this.child = startChild({
      source,
      invocation: {
        file: source.path,
        argv0: options.argv0 ?? spawned[0],
        args,
        env: { ...env },
        files: {},
        pid: this.pid,
        ppid: parent.process.pid,
        output,
      },
      startMicros: START_MICROS,
      prepare: (started) => {
        given?.giveTo(started.process);
        const { argv } = started.process;
        // With `--eval`, `argv` has no script name.
        if (source.text !== undefined) Object.assign(started.process, { argv: argv.toSpliced(1, 1) });
        Object.assign(started.process, { execArgv: [...execArgv] });
        if (inside !== null) attachIpcChannel(started, inside, this.serialise);
        notify(parent, () => this.emitSpawnOnce());
      },
      onExit: (ending) => this.ended(ending),
      onMainExit: () => own?.close(),
    });
    if (options.cwd !== undefined)
      this.child.files.directory = parent.files.absolutePath(pathOf(options.cwd, 'options.cwd'));
    this.killOnTimeoutOrAbort(options);
    publishTo('child_process', { process: this });
  }

  private disconnectFrom(port: MessagePort): void {
    if (!this.connected) {
      this.emit('error', alreadyDisconnectedError());
      return;
    }
    this.connected = false;
    port.close();
    process.nextTick(() => this.emit('disconnect'));
  }

  /** Kills the child on timeout, or when the `AbortSignal` is aborted. */
  private killOnTimeoutOrAbort({ timeout, signal, killSignal }: ChildOptions): void {
    if (timeout) {
      const timer = setTimeout(() => this.kill(killSignal ?? undefined), timeout);
      this.once('exit', () => clearTimeout(timer));
    }
    if (!signal) return;
    const abort = (): void => {
      if (this.kill(killSignal ?? undefined)) this.emit('error', abortError(signal));
    };
    if (signal.aborted) {
      process.nextTick(() => {
        this.emitSpawnOnce();
        abort();
      });
      return;
    }
    signal.addEventListener('abort', abort, { once: true });
    this.once('exit', () => signal.removeEventListener('abort', abort));
  }

  kill(signal: unknown = 'SIGTERM'): boolean {
    const name = signal === 0 ? null : expectSignal(signal);
    if (this.exitCode !== null || this.signalCode !== null) return false;
    this.killed = true;
    if (name === null) return true;
    if (STOP_SIGNALS.includes(name))
      return unsupported(`child.kill with ${name}`, 'Use SIGTERM or SIGKILL.', Reflect.get(this, 'kill'));
    notify(this.child, () => this.child.termination.signal(this.child.process, name));
    return true;
  }

  ref(): void {
    this.isReferenced = true;
  }

  unref(): void {
    this.isReferenced = false;
  }

  /** Emits `spawn` once, even for a child that is killed before it starts. */
  private emitSpawnOnce(): void {
    if (this.isSpawned) return;
    this.isSpawned = true;
    this.emit('spawn');
  }

  private onDisconnect(): void {
    if (!this.connected) return;
    this.connected = false;
    this.emit('disconnect');
  }

  /** Runs in a step of the parent after the child's exit. `close` follows `exit` once the outputs close. */
  private ended({ exitCode, signal, thrown }: ExitStatus): void {
    this.emitSpawnOnce();
    if (thrown !== null) this.output(2, `${inspect(thrown.error)}\n`);
    this.exitCode = signal === null ? exitCode : null;
    this.signalCode = signal;
    this.port?.close();
    this.onDisconnect();
    const outputs = [this.stdout, this.stderr].filter((stream) => stream?.closed === false);
    for (const stream of outputs) stream?.push(null);
    this.stdin?.destroy();
    this.emit('exit', this.exitCode, signal);
    // Drains unread output, so that the streams close.
    process.nextTick(() => outputs.forEach((stream) => stream?.resume()));
    let open = outputs.length;
    const closed = (): void => {
      if (open > 0) return;
      this.keepAliveTimer.callback = null;
      this.emit('close', this.exitCode, signal);
    };
    for (const stream of outputs)
      stream?.once('close', () => {
        open -= 1;
        closed();
      });
    if (open === 0) notify(program(), closed);
  }
}

/** Adds the IPC channel to a child's `process`. */
function attachIpcChannel(child: RunningProgram, port: MessagePort, serialise: Serialise): void {
  const { process: own } = child;
  const end: IpcEndpoint = {
    get connected() {
      return Reflect.get(own, 'connected') === true;
    },
    emit: (name, error) => own.emit(name, error),
  };
  port.moveTo(child);
  Object.assign(own, {
    connected: true,
    channel: { ref: () => port.ref(), unref: () => port.unref() },
    send: (...given: unknown[]) => sendFrom(end, port, serialise, given),
    disconnect() {
      if (end.connected) port.close();
      else own.emit('error', alreadyDisconnectedError());
    },
  });
  port.on('close', () => {
    Object.assign(own, { connected: false });
    own.emit('disconnect');
  });
  // Messages wait here for a listener: in the port's queue, they would hold back its `close` event.
  const pending: unknown[] = [];
  const deliver = (...messages: unknown[]): void => {
    pending.push(...messages);
    while (pending.length > 0 && own.listenerCount('message') > 0)
      own.emit('message', pending.shift(), undefined);
  };
  // The channel keeps the child alive once it has a listener.
  own.on('newListener', (name) => {
    if (name !== 'message' && name !== 'disconnect') return;
    if (port.listenerCount('message') === 0) port.on('message', deliver);
    if (name === 'disconnect') port.ref();
    else if (pending.length > 0) process.nextTick(deliver);
  });
}

function normalizeStdio(given: unknown, fallback: string): readonly unknown[] {
  if (Array.isArray(given))
    return given.map((kind: unknown, at) => (kind === at ? 'inherit' : (kind ?? 'pipe')));
  return Array.from({ length: 3 }, () => given ?? fallback);
}

/** Implements `child_process.fork`: starts a module as a child process with an IPC channel. */
export function fork(file: unknown, ...given: unknown[]): ChildProcess {
  expectSpawnArguments(real.fork, [file, ...given]);
  const args = Array.isArray(given[0]) ? given[0].map(String) : [];
  const options = (given.findLast((value) => typeof value === 'object' && !Array.isArray(value)) ??
    {}) as ChildOptions;
  const { files } = program();
  const stdio = normalizeStdio(options.stdio, options.silent === true ? 'pipe' : 'inherit');
  const path = pathOf(file, 'modulePath');
  const spawned = [NODE_PATH, path, ...args] as const;
  const source = { path: files.absolutePath(path) };
  const { execArgv = [] } = options;
  return new ChildProcess({ spawned, source, args, execArgv, options, stdio: [...stdio, 'ipc'] });
}

/**
 * Parses the arguments of a `node` command into the script or inline code, its arguments and Node's flags.
 * Returns null if they name nothing to run.
 */
function parseNodeArguments(
  args: readonly string[],
): Pick<ChildStart, 'source' | 'args' | 'execArgv'> | null {
  const at = args.findIndex((each) => !each.startsWith('-') || /^(?:-e|--eval|-p|--print)$/.test(each));
  const first = args[at];
  if (first === undefined) return null;
  const end = first.startsWith('-') ? at + 2 : at;
  const execArgv = args.slice(0, end);
  if (end === at)
    return { source: { path: program().files.absolutePath(first) }, args: args.slice(at + 1), execArgv };
  const code = args[at + 1] ?? '';
  const text = first.includes('p') ? `console.log(eval(${JSON.stringify(code)}));` : code;
  return { source: { path: '/[eval]', text }, args: args.slice(end), execArgv };
}

const NODE = /(?:^|\/)node$/;

/** Implements `child_process.spawn`. Only the `node` command is supported. */
function spawn(command: unknown, ...given: unknown[]): ChildProcess {
  expectSpawnArguments(real.spawn, [command, ...given]);
  const args = Array.isArray(given[0]) ? given[0].map(String) : [];
  const options = (given.find((value) => typeof value === 'object' && !Array.isArray(value)) ??
    {}) as ChildOptions;
  const found = NODE.test(String(command)) ? parseNodeArguments(args) : null;
  if (found === null) return unsupported('child_process.spawn', NODE_ONLY_HINT, spawn);
  const spawned = [String(command), ...args] as const;
  return new ChildProcess({ ...found, spawned, options, stdio: normalizeStdio(options.stdio, 'pipe') });
}

const optionsIn = (given: readonly unknown[]): ChildOptions => given.find(isRecord) ?? {};

const callbackIn = (given: readonly unknown[]): Done | undefined =>
  given.find((value) => typeof value === 'function') as Done | undefined;

/** Implements `child_process.execFile`. Only the `node` command is supported. */
function execFile(command: unknown, ...given: unknown[]): ChildProcess {
  const args = Array.isArray(given[0]) ? given[0].map(String) : [];
  if (!NODE.test(String(command)) || parseNodeArguments(args) === null)
    return unsupported('child_process.execFile', NODE_ONLY_HINT, execFile);
  const options = optionsIn(given);
  const child = spawn(command, ...given.filter((value) => typeof value !== 'function'));
  return collectOutput(child, [command, ...args].join(' '), options, callbackIn(given));
}

/**
 * Implements `child_process.exec`. Only `node` commands whose arguments need no shell expansion are
 * supported.
 */
function exec(command: unknown, ...given: unknown[]): ChildProcess {
  const tokens = [...String(command).matchAll(/"([^"$`\\]*)"|'([^']*)'|([^\s"'$`\\|&;<>*?()]+)|(\S)/g)];
  const [name = '', ...args] = tokens.map(([, double, single, bare]) => double ?? single ?? bare ?? '');
  const isPlain = tokens.every(([, , , , other]) => other === undefined);
  if (!isPlain || !NODE.test(name) || parseNodeArguments(args) === null)
    return unsupported('child_process.exec', NODE_ONLY_HINT, exec);
  const options = optionsIn(given);
  return collectOutput(spawn(name, args, options), String(command), options, callbackIn(given));
}

for (const each of [exec, execFile])
  Object.defineProperty(each, promisify.custom, {
    value: (...given: unknown[]) =>
      new Promise((resolve, reject) => {
        const done: Done = (error, stdout, stderr) =>
          error === null ? resolve({ stdout, stderr }) : reject(Object.assign(error, { stdout, stderr }));
        (each as (...values: unknown[]) => void)(...given, done);
      }),
  });

/** The exports of the simulated `node:child_process`. */
export const childProcess = withUnsupportedStubs('child_process', real, NODE_ONLY_HINT, {
  ...synchronousCalls,
  ChildProcess,
  exec,
  execFile,
  fork,
  spawn,
});
