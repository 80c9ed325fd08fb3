import { EventEmitter } from 'node:events';
import { Duplex } from 'node:stream';
import type { Readable, Writable } from 'node:stream';
import { inspect } from 'node:util';
import type { ExitStatus } from '../../os/processes/exit-status.ts';
import { notify } from '../../os/processes/notify.ts';
import { program } from '../../runtime/current.ts';
import { log } from '../../runtime/log.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { STOP_SIGNALS } from '../../runtime/signals.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { publishTo } from '../diagnostics/diagnostics-channel.ts';
import { pathOf } from '../fs/arguments.ts';
import { abortError } from '../internal/abort-error.ts';
import { clearTimeout, setTimeout } from '../timers/timers.ts';
import { unsupported } from '../unsupported/unsupported.ts';
import { createStdinPipe } from './child-input.ts';
import { expectSignal } from './child-options.ts';
import type { ChildOptions } from './child-options.ts';
import { alreadyDisconnectedError, attachIpcChannel, sendFrom, serialiserFor } from './ipc-channel.ts';
import type { Serialise } from './ipc-channel.ts';
import { MessagePort } from './message-ports.ts';
import { startChild } from './start-child.ts';
import type { ChildSource } from './start-child.ts';
import { refuseNodeOptions } from './node-options.ts';
import { USER_ID } from '../process/process-users.ts';

const START_MICROS = 40_000;
const FOR_EVER = 1e13;
const STREAMS = [1, 2] as const;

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
export interface ChildStart {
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
    expectOwnUser(options);
    refuseNodeOptions(execArgv);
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
    this.serialise = serialiserFor(options.serialization);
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

  [Symbol.dispose](): void {
    if (!this.killed) this.kill();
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

/** Throws what Node throws if a user who is not root starts a process as another one. */
function expectOwnUser({ uid, gid }: ChildStart['options']): void {
  if ([uid, gid].every((id) => (id ?? USER_ID) === USER_ID)) return;
  throw Object.assign(new Error('spawn EPERM'), { errno: -1, code: 'EPERM', syscall: 'spawn' });
}
