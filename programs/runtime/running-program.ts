import { inspect } from 'node:util';
import { ChildProcesses } from '../os/processes/child-processes.ts';
import type { Ending } from '../os/processes/ending.ts';
import type { Files } from '../os/disk/files.ts';
import type { Admin } from './admin.ts';
import type { Kernel } from './kernel.ts';
import type { Invocation, SimulatedProcess } from './simulated-process.ts';
import { LOOP_TURN_MICROS } from './timer-queue.ts';
import { TimerLists } from './timer-lists.ts';
import type { SourceLocations } from './modules/source-locations.ts';
import { ProgramLocale } from '../os/locale/locale.ts';
import type { Locale } from '../os/locale/locale.ts';
import type { CompletedRequest } from './requests/request-types.ts';
import { isSignal } from './signals.ts';
import type { TimerOwner } from './timer-queue.ts';
import type { StackSettings } from './patches/stack-traces.ts';
import { Termination } from './termination.ts';
import type { HttpSession } from './requests/http-session.ts';
import type { Entry, ProgramLoader } from './modules/program-loader.ts';

/** What the runtime knows of a `net.Socket`. */
interface OpenSocket {
  readonly _handle: object | null;
  hasRef(): boolean;
  dispose(): void;
}

/** One start of a program: its process state and its access to the machine. */
export class RunningProgram {
  readonly kernel: Kernel;
  readonly files: Files;
  readonly invocation: Invocation;
  readonly process: SimulatedProcess;
  readonly termination: Termination;
  /** The values of its `ProgramLocal` variables. */
  readonly locals = new Map<object, unknown>();
  readonly locale: Locale;
  /** The sockets that are open. */
  readonly sockets = new Set<OpenSocket>();
  /** The servers that listen. */
  readonly servers = new Set<object>();
  readonly timerLists: TimerLists;
  /** The exports of the program's module, once it has run. */
  exports: unknown = {};
  /** Whether its module has finished evaluating. */
  hasLoaded = false;
  /** Resolves when the module has finished evaluating. */
  loading: Promise<void> | null = null;
  /** Its `globalThis`. Clients have none. */
  global: object = {};
  /** Whether some of its code may create a global by assigning to an undeclared name. */
  hasSloppyCode = false;
  stackSettings: StackSettings | null = null;
  places: SourceLocations | null = null;
  /** Null: it runs no code of the user. */
  loader: ProgramLoader | null = null;
  /** Runs a module of its project as the entry of the current program, a thread or child process. Null: it runs no code of the user. */
  runChildEntry: ((entry: Entry) => void) | null = null;
  /** Names the last native addon that it was refused, with the hint. Null: there is none. */
  addonHint: string | null = null;
  /** Whether callbacks keep their async context. Off until needed: it is slow, and few programs use it. */
  keepsContext = false;
  /** Binds a callback to the active domain; null if the program does not use domains. */
  inDomain: ((callback: (...values: unknown[]) => unknown) => (...values: unknown[]) => unknown) | null =
    null;
  /** Whether the program's code runs in this step, rather than only its kernel. */
  takesPart = true;
  /** Its last state for properties, as JSON. */
  seen = '{}';
  /** The last completed request of the plan. */
  lastAnswer: CompletedRequest | null = null;
  /** Null unless it is a database or a mock. */
  admin: Admin | null = null;
  /** The cookies and the login of an `httpClient()`. */
  httpSession: HttpSession | null = null;
  /** Whether the plan has called one of its functions since it has loaded. */
  wasCalled = false;
  /** When it has last responded to an HTTP request whose client had given up. */
  lateResponseAt = -Infinity;
  /** Releases its real resources after the run. */
  release: (() => void) | null = null;
  /** An error that the program's handlers have already received. */
  private handledError: { readonly error: unknown } | null = null;
  private operations = 0;
  /** The machine's power loss count when the program started. */
  private readonly boot: number;
  /** Whether the program is about to exit because its event loop is empty. */
  private isEnding = false;
  /** Whether the plan can call its module's exports; null until that is needed. */
  canBeCalled: boolean | null = null;

  /** The other programs on its machine. */
  readonly childProcesses: ChildProcesses;

  /** `createProcess` creates its `process` object. `parent`: set if another program started it, rather than the machine. */
  constructor(
    kernel: Kernel,
    files: Files,
    invocation: Invocation,
    createProcess: (kernel: Kernel, invocation: Invocation, termination: Termination) => SimulatedProcess,
    parent: {
      readonly childProcesses: ChildProcesses;
      readonly ended: (ending: Ending) => void;
    } | null = null,
  ) {
    this.childProcesses = parent?.childProcesses ?? new ChildProcesses();
    if (parent === null) kernel.childProcesses = this.childProcesses;
    else this.canBeCalled = false;
    this.kernel = kernel;
    this.boot = kernel.host.losses;
    if (parent === null) kernel.host.programs.set(kernel.self, this);
    this.files = files;
    this.invocation = invocation;
    this.timerLists = new TimerLists(kernel);
    this.termination = new Termination(kernel, files, invocation.restart, parent?.ended);
    this.process = createProcess(kernel, invocation, this.termination);
    this.locale = new ProgramLocale(() => this.process.env);
  }

  /** Programs print sockets, which refer to this object. */
  [inspect.custom](): string {
    return 'Program {}';
  }

  /** The name of its node. */
  get name(): string {
    return this.kernel.name;
  }

  /** Whether its process has exited, or its machine has rebooted since. */
  get isGone(): boolean {
    const { termination, kernel } = this;
    return termination.exitCode !== null || termination.hasFinished || kernel.host.losses !== this.boot;
  }

  /**
   * After the run: frees Node's HTTP parsers, which it would keep while their connections are open. Also drops other
   * references: V8 keeps each getter and class until its next full collection, and would copy everything reachable
   * from them.
   */
  dispose(): void {
    for (const socket of this.sockets) socket.dispose();
    this.sockets.clear();
    this.release?.();
    this.kernel.dispose();
    this.locals.clear();
  }

  /** The id of a client's next operation. */
  nextOperation(): number {
    this.operations += 1;
    return this.operations;
  }

  /** Handles an uncaught exception or unhandled rejection. */
  fail(error: unknown, promise: unknown = null): void {
    const isAlreadyHandled = promise === null && this.handledError?.error === error;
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

  /** Calls the next due timer, if it is of the same kind as `last`. Returns its owner if it throws, else null. */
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

  /** Ends the step, and throws the program's failure in it, if any. */
  settle(): void {
    this.files.disk.settle();
    this.endIfDone();
    this.kernel.settle();
    this.termination.clearExitCodeIfFinished();
    const failure = this.termination.takeFailure();
    if (failure !== null) throw this.places?.withLocation(failure.error, this.addonHint) ?? failure.error;
  }

  /** As in Node, a program exits when its event loop is empty. One whose functions the plan can call stays alive. */
  private endIfDone(): void {
    const { kernel, termination } = this;
    if (this.places === null || termination.exitCode !== null || termination.hasFinished) return;
    if (this.canBeCalled === true || kernel.isKeptAlive) {
      termination.resume();
      return;
    }
    if (this.hasLoaded) this.canBeCalled ??= hasFunctions(this.exports);
    if (this.canBeCalled === true || this.isEnding) return;
    // Node does not wait for an unreferenced timer, such as that of `AbortSignal.timeout`. Programs that rely on one
    // are still tested.
    if (!this.hasLoaded && kernel.timers.areSet) return;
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
