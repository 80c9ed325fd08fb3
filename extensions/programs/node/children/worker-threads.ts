import { EventEmitter } from 'node:events';
import { Readable } from 'node:stream';
import type { Writable } from 'node:stream';
import real from 'node:worker_threads';
import { startChild } from './start-child.ts';
import { notify } from '../../os/processes/notify.ts';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { reportUnsimulated, unsupportedFunction } from '../unsupported/unsupported.ts';
import { publishTo } from '../diagnostics/diagnostics-channel.ts';
import { withCode } from '../internal/argument-errors.ts';
import { BroadcastChannel } from './broadcast-channel.ts';
import { createStdinPipe } from './child-input.ts';
import { pathOf } from '../fs/arguments.ts';
import { cloneMessage } from './message-copies.ts';
import { MessageChannel, MessagePort, closePortsOf } from './message-ports.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import { locks, shareLocks } from './locks.ts';
import { postMessageToThread, registerThread } from './thread-messages.ts';
import { refuseNodeOptions } from './node-options.ts';

/** The values that `node:worker_threads` exposes inside a worker thread. */
interface Thread {
  readonly threadId: number;
  readonly threadName: string;
  readonly parentPort: MessagePort;
  readonly workerData: unknown;
  readonly resourceLimits: object;
}

/** The current program's worker thread data, or null in a main thread. */
export const ownThread = new ProgramLocal<Thread | null>(() => null);

interface WorkerOptions {
  readonly argv?: readonly unknown[];
  readonly env?: Readonly<Record<string, unknown>> | symbol | null;
  readonly eval?: boolean;
  readonly execArgv?: readonly string[];
  readonly name?: string;
  readonly resourceLimits?: object;
  readonly stderr?: boolean;
  readonly stdin?: boolean;
  readonly stdout?: boolean;
  readonly transferList?: Iterable<unknown>;
  readonly workerData?: unknown;
}

const SHARE_ENV = Symbol.for('nodejs.worker_threads.SHARE_ENV');
const START_MICROS = 15_000;
const FOR_EVER = 1e13;
/** The exit code of a thread that is stopped from outside. */
const TERMINATED = 1;
const MEASURE_HINT = 'Measure the real program, outside the simulation.';

const UNKNOWN_LIMITS = {
  maxYoungGenerationSizeMb: -1,
  maxOldGenerationSizeMb: -1,
  codeRangeSizeMb: -1,
  stackSizeMb: 4,
};
const DEFAULT_LIMITS = { maxYoungGenerationSizeMb: 48, maxOldGenerationSizeMb: 2096, codeRangeSizeMb: 0 };

/** Thrown to abort Node's `Worker` constructor once it has validated all options. */
const VALIDATION_DONE = new Error('enough');
const throwingGetter = {
  get: (): never => {
    throw VALIDATION_DONE;
  },
};

/** Validates the arguments with Node's `Worker` constructor. @throws Node's validation error */
function expectWorkerArguments(file: unknown, options: WorkerOptions): void {
  const { execArgv = [], env } = { ...options };
  // Abort at the last option that Node reads before it creates the thread. Validating flags needs a thread,
  // so with flags, abort before the thread starts.
  const hasFlags = execArgv.length > 0 || 'NODE_OPTIONS' in Object(env ?? {});
  const last = hasFlags ? 'stdin' : 'trackUnmanagedFds';
  try {
    const probeOptions =
      typeof options === 'object' ? Object.defineProperty({ ...options }, last, throwingGetter) : options;
    void new real.Worker(file as string, probeOptions as real.WorkerOptions);
  } catch (error) {
    if (error !== VALIDATION_DONE) throw error;
  }
}

/** Methods of `process` that are unavailable in a worker. */
const UNAVAILABLE = ['abort', 'chdir', 'initgroups', 'setegid', 'seteuid', 'setgid', 'setgroups', 'setuid'];

function disableProcessMethods(own: object): void {
  const refuse = (what: string): never => {
    throw withCode(new TypeError(`${what} is not supported in workers`), 'ERR_WORKER_UNSUPPORTED_OPERATION');
  };
  for (const name of UNAVAILABLE)
    Object.assign(own, { [name]: Object.assign(() => refuse(`process.${name}()`), { disabled: true }) });
  const umask = Reflect.get(own, 'umask') as () => number;
  Object.assign(own, {
    umask: (mask?: unknown) => (mask === undefined ? umask() : refuse('Setting process.umask()')),
  });
}

/** Creates the parent's end of a worker's stdout or stderr. */
function createOutputStream(): Readable {
  return new Readable({ read() {} });
}

/**
 * Simulates `worker_threads.Worker`. The thread has its own modules and globals, and shares the machine's
 * clock and network.
 *
 * This object belongs to the parent. Of the callbacks for `startChild`, `prepare` and `output` run in steps
 * of the thread, so they reach the parent's listeners through `notify`. `onExit` runs in a step of the
 * parent.
 */
export class Worker extends EventEmitter {
  readonly performance = {
    eventLoopUtilization: (): object => ({ idle: 0, active: 0, utilization: 0 }),
  };
  readonly #threadId: number;
  readonly #threadName: string;
  readonly #port: MessagePort;
  readonly #thread: RunningProgram;
  readonly #streams: {
    readonly stdin: Writable | null;
    readonly stdout: Readable;
    readonly stderr: Readable;
  };
  readonly #limits: object;
  /** Never fires. While `#isReferenced` is set, it keeps the parent alive until `#onExit`. */
  readonly #keepAliveTimer: Timer;
  #isReferenced = true;
  #isOnline = false;
  /** Whether the parent has reached the `exit` event. The thread itself has exited in an earlier step. */
  #hasEnded = false;

  constructor(file: unknown, options: WorkerOptions = {}) {
    expectWorkerArguments(file, options);
    super();
    const parent = program();
    const { childProcesses, kernel, files } = parent;
    childProcesses.threads += 1;
    this.#threadId = childProcesses.threads;
    this.#threadName = options.name?.trim() ?? '';
    const [own, inside] = MessagePort.pair();
    this.#port = own;
    for (const name of ['message', 'messageerror']) own.on(name, (value) => this.emit(name, value));
    own.unref();
    const whenFirst = (action: () => void) => (name: string | symbol) =>
      name === 'message' && this.listenerCount(name) === 0 && action();
    this.on(
      'newListener',
      whenFirst(() => own.ref()),
    );
    this.on(
      'removeListener',
      whenFirst(() => own.unref()),
    );
    const { argv, env, execArgv = [], workerData, transferList, stdin, stdout, stderr } = options;
    // This may throw, so it comes before anything keeps the parent alive.
    const data = cloneMessage(workerData, transferList ? [...transferList] : [], parent);
    this.#keepAliveTimer = kernel.after(FOR_EVER, () => undefined, {
      hasRef: () => this.#isReferenced,
      resource: 'Worker',
    });
    refuseNodeOptions(execArgv);
    const input = stdin ? createStdinPipe(() => this.#thread) : null;
    const streams = {
      stdin: input?.stdin ?? null,
      stdout: createOutputStream(),
      stderr: createOutputStream(),
    };
    this.#streams = streams;
    this.#limits = { ...UNKNOWN_LIMITS, ...options.resourceLimits };
    const { maxOldGenerationSizeMb = Infinity } = Object(options.resourceLimits) as Record<string, number>;
    if (maxOldGenerationSizeMb < DEFAULT_LIMITS.maxOldGenerationSizeMb)
      reportUnsimulated('resourceLimits of a Worker', 'The thread keeps running if it exceeds them.');
    const isData = file instanceof URL && file.protocol === 'data:';
    const text = isData ? `import ${JSON.stringify(file.href)}` : options.eval ? String(file) : undefined;
    const scriptPath = text === undefined ? files.absolutePath(pathOf(file, 'filename')) : '/[worker eval]';
    const isOwn = typeof env === 'object' && env !== null;
    const variables = Object.entries(isOwn ? env : parent.process.env);
    this.#thread = startChild({
      source: { path: scriptPath, ...(text !== undefined && { text }) },
      invocation: {
        file: scriptPath,
        args: [argv ?? []].flat().map(String),
        env: Object.fromEntries(variables.map(([name, value]) => [name, `${value as string}`])),
        files: {},
        pid: parent.process.pid,
        output: (descriptor, written) => {
          const [stream, isCaptured] = descriptor === 1 ? [streams.stdout, stdout] : [streams.stderr, stderr];
          notify(parent, () => stream.push(written));
          return Boolean(isCaptured) || parent.invocation.output?.(descriptor, written) === true;
        },
      },
      startMicros: START_MICROS,
      prepare: (started) => {
        inside.moveTo(started);
        for (const port of data.ports) port.moveTo(started);
        inside.unref();
        disableProcessMethods(started.process);
        Object.assign(started.process, {
          execArgv,
          ...(env === SHARE_ENV && { env: parent.process.env }),
        });
        input?.giveTo(started.process);
        shareLocks(parent, started, this.#threadId);
        ownThread.set(
          {
            threadId: this.#threadId,
            threadName: this.#threadName,
            parentPort: inside,
            workerData: data.data,
            resourceLimits: { ...DEFAULT_LIMITS, stackSizeMb: 4, ...options.resourceLimits },
          },
          started,
        );
        notify(parent, () => {
          this.#isOnline = true;
          this.emit('online');
        });
      },
      onExit: ({ exitCode, thrown }) => {
        closePortsOf(this.#thread);
        // The error is emitted before the `exit` event.
        notify(parent, () => this.#onExit(exitCode));
        if (thrown !== null) this.emit('error', thrown.error);
      },
      onMainExit: () => this.onParentExit(),
    });
    registerThread(parent, this.#thread, this.#threadId, kernel.now + START_MICROS);
    // Uncaptured output is discarded.
    if (!stdout) streams.stdout.resume();
    if (!stderr) streams.stderr.resume();
    process.nextTick(() => parent.process.emit('worker', this));
    publishTo('worker_threads', { worker: this });
  }

  get threadId(): number {
    return this.#hasEnded ? -1 : this.#threadId;
  }

  get threadName(): string | null {
    return this.#hasEnded ? null : this.#threadName;
  }

  get stdin(): Writable | null {
    return this.#streams.stdin;
  }

  get stdout(): Readable {
    return this.#streams.stdout;
  }

  get stderr(): Readable {
    return this.#streams.stderr;
  }

  get resourceLimits(): object {
    return this.#hasEnded ? {} : this.#limits;
  }

  /** Called at the end of each step once the node's main program has exited, so possibly more than once. */
  protected onParentExit(): void {
    // The parent has no event loop left in which to hear of it.
    this.removeAllListeners('exit');
    this.#thread.termination.stop(TERMINATED);
  }

  postMessage(...given: unknown[]): void {
    if (!this.#hasEnded) this.#port.postMessage(...given);
  }

  terminate(): Promise<unknown> {
    this.ref();
    if (this.#hasEnded) return Promise.resolve();
    // A worker that is terminated before it is online exits with code 0.
    this.#thread.termination.stop(this.#isOnline ? TERMINATED : 0);
    return new Promise((resolve) => this.once('exit', resolve));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.terminate();
  }

  ref(): void {
    this.#isReferenced = true;
    this.#port.ref();
  }

  unref(): void {
    this.#isReferenced = false;
    this.#port.unref();
  }

  getHeapSnapshot(): Promise<unknown> {
    if (!this.#hasEnded) return unsupportedFunction('worker.getHeapSnapshot', MEASURE_HINT)() as never;
    return Promise.reject(withCode(new Error('Worker instance not running'), 'ERR_WORKER_NOT_RUNNING'));
  }

  #onExit(exitCode: number): void {
    this.#hasEnded = true;
    this.#keepAliveTimer.callback = null;
    this.#port.close();
    for (const name of ['message', 'messageerror']) this.removeAllListeners(name);
    for (const stream of [this.stdout, this.stderr]) stream.push(null);
    this.emit('exit', exitCode);
    this.removeAllListeners();
  }
}

function expectPort(port: unknown): asserts port is MessagePort {
  if (!(port instanceof MessagePort || port instanceof BroadcastChannel))
    throw withCode(
      new TypeError('The "port" argument must be a MessagePort instance'),
      'ERR_INVALID_ARG_TYPE',
    );
}

/** Creates the simulated `node:worker_threads` for the current thread. */
export function workerThreadsModule(): object {
  const { childProcesses } = program();
  const thread = ownThread.get();
  const { shared } = childProcesses;
  return {
    BroadcastChannel,
    MessageChannel,
    MessagePort,
    SHARE_ENV,
    Worker,
    getEnvironmentData: (name: unknown) => shared.get(name),
    isInternalThread: false,
    isMainThread: thread === null,
    isMarkedAsUntransferable: Reflect.get(real, 'isMarkedAsUntransferable') as unknown,
    locks,
    markAsUncloneable: Reflect.get(real, 'markAsUncloneable') as unknown,
    markAsUntransferable: real.markAsUntransferable,
    moveMessagePortToContext(port: unknown) {
      expectPort(port);
      if (port instanceof MessagePort && !port.isOpen)
        throw withCode(new Error('Cannot send data on closed MessagePort'), 'ERR_CLOSED_MESSAGE_PORT');
      return port;
    },
    parentPort: thread?.parentPort ?? null,
    postMessageToThread,
    receiveMessageOnPort(port: unknown) {
      expectPort(port);
      return port.take();
    },
    resourceLimits: thread?.resourceLimits ?? {},
    setEnvironmentData: (name: unknown, value: unknown) =>
      void (value === undefined ? shared.delete(name) : shared.set(name, structuredClone(value))),
    threadId: thread?.threadId ?? 0,
    threadName: thread?.threadName ?? '',
    workerData: thread?.workerData ?? null,
  };
}
