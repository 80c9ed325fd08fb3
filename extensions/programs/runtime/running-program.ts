import { inspect } from 'node:util';
import { ChildProcesses } from '../os/processes/child-processes.ts';
import type { ExitStatus } from '../os/processes/exit-status.ts';
import type { Files } from '../os/disk/files.ts';
import type { Admin } from './admin.ts';
import type { Kernel } from './kernel.ts';
import type { Invocation, SimulatedProcess } from './simulated-process.ts';
import { LOOP_TURN_MICROS } from './timer-queue.ts';
import { TimerLists } from './timer-lists.ts';
import type { SourceLocations } from './modules/source-locations.ts';
import { ProgramLocale } from '../../../platform/locale/locale.ts';
import type { Locale } from '../../../platform/locale/locale.ts';
import type { CompletedRequest } from './requests/request-types.ts';
import { isSignal } from './signals.ts';
import type { TimerOwner } from './timer-queue.ts';
import type { StackSettings } from './patches/stack-traces.ts';
import { Termination } from './termination.ts';
import type { HttpSession } from './requests/http-session.ts';
import type { Entry, ProgramLoader } from './modules/program-loader.ts';
import type { Micros } from '../../../sim/index.ts';

/** The part of a `net.Socket` that the runtime uses. */
interface OpenSocket {
  readonly localPort?: number | undefined;
  readonly _handle: object | null;
  hasRef(): boolean;
  dispose(): void;
}

/** A key or a timeout that expires inside a server, or a timer of a Go program. */
export interface ServerExpiry {
  readonly kind: 'key' | 'timeout' | 'timer' | 'interval';
  readonly label: string;
  /** Tells it from others with the same label. */
  readonly id?: string;
  /** The time at which it expires, on the server's clock. */
  readonly due: Micros;
}

/**
 * One start of a program: its process state and its access to the machine.
 *
 * A restart creates a new instance, and each thread and child process has its own. The code that starts the
 * program fills in the fields for its kind: for JavaScript, `modules/start-program.ts` sets `global`,
 * `loader`, `sourceLocations`, `runChildEntry`, `loading`, `exports` and `hasLoaded`.
 */
export class RunningProgram {
  readonly kernel: Kernel;
  readonly files: Files;
  readonly invocation: Invocation;
  readonly process: SimulatedProcess;
  readonly termination: Termination;
  /** The values of the program's `ProgramLocal` variables. */
  readonly locals = new Map<object, unknown>();
  readonly locale: Locale;
  /** The program's open sockets. */
  readonly sockets = new Set<OpenSocket>();
  /** The program's listening servers. */
  readonly servers = new Set<object>();
  readonly timerLists: TimerLists;
  /** The exports of the program's module, once it has run. */
  exports: unknown = {};
  /**
   * Whether the entry module has finished evaluating, even by throwing. Other kinds of program set it too.
   */
  hasLoaded = false;
  /** Resolves when the module has finished evaluating. */
  loading: Promise<void> | null = null;
  /** The program's own `globalThis`. It stays empty for clients, which run no user code. */
  global: object = {};
  /**
   * Whether any of the program's code is non-strict, and so may create a global by assigning to an undeclared
   * name.
   */
  hasSloppyCode = false;
  stackSettings: StackSettings | null = null;
  /** Null if the program runs no JavaScript of the user. It then does not exit on an empty event loop. */
  sourceLocations: SourceLocations | null = null;
  /** The program's module loader, or null if it runs no JavaScript of the user. */
  loader: ProgramLoader | null = null;
  /**
   * Runs a module of this project as the entry of the current program, which is a thread or child process.
   * Null if this program runs no user code.
   */
  runChildEntry: ((entry: Entry) => void) | null = null;
  /**
   * A message that names the last native addon that the program was refused, with a hint; null if there was
   * none.
   */
  addonHint: string | null = null;
  /** Returns one of the program's built-in modules. A program that runs no JavaScript of the user has none. */
  requireBuiltin: (name: string) => unknown = () => undefined;
  /** The last text that the program has written to its log. */
  lastLog = '';
  /** Whether callbacks keep their async context. Off until needed: it is slow, and few programs use it. */
  keepsContext = false;
  /** Binds a callback to the active domain; null if the program does not use domains. */
  inDomain: ((callback: (...values: unknown[]) => unknown) => (...values: unknown[]) => unknown) | null =
    null;
  /**
   * Whether program code may run in this step, rather than only a kernel. `program-process.ts` sets it on the
   * main program, for the children too. If it is false, the step ends without waiting for promises.
   */
  ranUserCode = true;
  /** The last state that the program exposed to properties, as JSON. */
  exposedStateJson = '{}';
  /** The last completed request of the plan. */
  lastCompletedRequest: CompletedRequest | null = null;
  /** Direct access to the data of a database or mock; null for any other program. */
  admin: Admin | null = null;
  /** Lists what is going to expire in a server or a Go program; null for any other program. */
  expiries: (() => readonly ServerExpiry[]) | null = null;
  /**
   * Describes where the goroutines of a Go program wait, or waited when it crashed, in short or with their whole stacks;
   * null for any other program. `now` is the time on the machine's clock.
   */
  goroutines: ((now: Micros, form?: 'stacks') => readonly string[]) | null = null;
  /**
   * Describes the project's functions on the stack of a Go program, while the watchdog interrupts the WebAssembly function
   * with this index. The result is empty if they are unknown.
   */
  interruptedGoFrames: ((index: number) => readonly string[]) | null = null;
  /** Whether even short timers remember their source line. That is slow, so it is off until the system seems stuck. */
  recordsAllOrigins = false;
  /** The cookies and the login of an `httpClient()`. */
  httpSession: HttpSession | null = null;
  /** Whether the plan has sent the program a request since it finished loading. */
  wasCalled = false;
  /**
   * The last time at which the program responded to an HTTP request whose client had already disconnected.
   */
  lateResponseAt = -Infinity;
  /** Releases the program's real resources after the run; null if it holds none. */
  release: (() => void) | null = null;
  /**
   * The last uncaught error that was passed to the program's handlers where it was thrown. It is remembered
   * so that they do not get it again when it is rethrown.
   */
  private handledError: { readonly error: unknown } | null = null;
  private operations = 0;
  /** The machine's power loss count when the program started. */
  private readonly bootCount: number;
  /** Whether the program is about to exit because its event loop is empty. */
  private isEnding = false;
  /** Whether the module exports functions that the plan can call; null until this is first determined. */
  canBeCalled: boolean | null = null;

  /** The threads and child processes of the program's node. */
  readonly childProcesses: ChildProcesses;

  /**
   * `createProcess` creates the program's `process` object. `parent` is set if another program started this
   * one, rather than the machine.
   */
  constructor(
    kernel: Kernel,
    files: Files,
    invocation: Invocation,
    createProcess: (kernel: Kernel, invocation: Invocation, termination: Termination) => SimulatedProcess,
    parent: {
      readonly childProcesses: ChildProcesses;
      readonly ended: (ending: ExitStatus) => void;
    } | null = null,
  ) {
    this.childProcesses = parent?.childProcesses ?? new ChildProcesses();
    if (parent === null) kernel.childProcesses = this.childProcesses;
    else this.canBeCalled = false;
    this.kernel = kernel;
    this.bootCount = kernel.host.losses;
    if (parent === null) kernel.host.programs.set(kernel.self, this);
    this.files = files;
    this.invocation = invocation;
    this.timerLists = new TimerLists(kernel);
    this.termination = new Termination(kernel, files, invocation, parent?.ended);
    this.process = createProcess(kernel, invocation, this.termination);
    this.locale = new ProgramLocale(() => this.process.env);
  }

  /** Keeps this object out of logs: programs print sockets, which refer to it. */
  [inspect.custom](): string {
    return 'Program {}';
  }

  /** The name of the program's node. */
  get name(): string {
    return this.kernel.name;
  }

  /** Whether the program's process has exited, or its machine has rebooted since it started. */
  get hasTerminated(): boolean {
    const { termination, kernel } = this;
    return termination.exitCode !== null || termination.hasFinished || kernel.host.losses !== this.bootCount;
  }

  /**
   * Releases the program's resources after the run. It frees the HTTP parsers that Node would keep while
   * their connections are open. It also drops other references, because V8 keeps each getter and class until
   * its next full collection, and would copy everything reachable from them.
   */
  dispose(): void {
    for (const socket of this.sockets) socket.dispose();
    this.sockets.clear();
    this.release?.();
    this.kernel.dispose();
    this.locals.clear();
  }

  /** Returns a new id for an operation that the program records for a linearizability check. */
  nextOperation(): number {
    this.operations += 1;
    return this.operations;
  }

  /** Handles an uncaught exception or unhandled rejection. */
  fail(error: unknown, promise: unknown = null): void {
    const isAlreadyHandled =
      promise === null && this.handledError !== null && this.handledError.error === error;
    this.handledError = null;
    if (!isAlreadyHandled) this.termination.fail(this.process, error, promise);
  }

  /**
   * Handles an uncaught exception where it is thrown, so that handlers see its async context. The caller rethrows it.
   */
  failHere(error: unknown): void {
    this.fail(error);
    this.handledError = { error };
  }

  /** Handles a due timer or a signal. */
  wake(timer: string | undefined): void {
    if (isSignal(timer)) {
      this.termination.signal(this.process, timer);
      return;
    }
    // As in Node, after a timer throws, the next one runs before pending ticks.
    for (let last = this.tryWake(null); last !== null; last = this.tryWake(last));
  }

  /**
   * Calls the next due timer. If its callback throws, handles the error and returns the timer's owner;
   * otherwise returns null. `last` is the owner of a timer that has just thrown, or null: after such an
   * error, only a timer of the same class runs in the same step.
   */
  private tryWake(last: TimerOwner | null): TimerOwner | null {
    const { kernel } = this;
    const next = kernel.timers.due(kernel.now)?.owner ?? null;
    if (last !== null && next?.constructor !== last.constructor) return null;
    try {
      kernel.wake();
      return null;
    } catch (error) {
      this.fail(error);
      return next;
    }
  }

  /**
   * Ends the step, and throws the program's failure in it, if any.
   *
   * `endIfDone` precedes `kernel.settle`, because an exit closes connections and sets timers.
   */
  settle(): void {
    this.files.disk.settle();
    this.endIfDone();
    this.kernel.settle();
    this.termination.clearExitCodeIfFinished();
    const failure = this.termination.takeFailure();
    if (failure !== null)
      throw this.sourceLocations?.withLocation(failure.error, this.addonHint) ?? failure.error;
  }

  /**
   * Exits the program if its event loop is empty, as Node does. A program whose exported functions the plan
   * can call stays alive.
   */
  private endIfDone(): void {
    const { kernel, termination } = this;
    if (this.sourceLocations === null || termination.exitCode !== null || termination.hasFinished) return;
    if (this.canBeCalled === true || kernel.isKeptAlive) {
      termination.resume();
      return;
    }
    if (this.hasLoaded) this.canBeCalled ??= hasFunctions(this.exports);
    if (this.canBeCalled === true || this.isEnding) return;
    // Node does not wait for an unreferenced timer, such as that of `AbortSignal.timeout`. Programs that rely on one
    // are still tested.
    if (!this.hasLoaded && kernel.timers.hasProgramTimers) return;
    this.isEnding = true;
    const { process } = this;
    // Exit handlers get their own step, in which their ticks and promises settle.
    if (process.listenerCount('exit') + process.listenerCount('beforeExit') === 0) this.end();
    else kernel.after(LOOP_TURN_MICROS, () => this.end());
  }

  private end(): void {
    this.isEnding = false;
    if (this.kernel.isKeptAlive) return;
    this.termination.finish(this.process, this.hasLoaded);
  }
}

function hasFunctions(exports: unknown): boolean {
  return (
    typeof exports === 'function' ||
    (typeof exports === 'object' &&
      exports !== null &&
      Object.values(exports).some((value) => typeof value === 'function'))
  );
}
