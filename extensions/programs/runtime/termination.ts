import { format } from 'node:util';
import type { ProgramRecord, Version } from '../../../sim/index.ts';
import { thrownText } from '../../../sim/primitives/values/thrown-text.ts';
import { ExitError, currentProgramOrNull } from './current.ts';
import type { ExitStatus } from '../os/processes/exit-status.ts';
import type { Files } from '../os/disk/files.ts';
import { refuseBrokenIteration } from './isolation/broken-iteration.ts';
import { isFailedStart } from './failed-start.ts';
import type { Kernel } from './kernel.ts';
import { log } from './log.ts';
import type { SimulatedProcess } from './simulated-process.ts';
import { restartDelay } from './restart.ts';
import type { RestartOptions } from './restart.ts';
import { NON_TERMINATING_SIGNALS, SIGNAL_NUMBERS, isSignal } from './signals.ts';
import { isProgrammingError, isTolerated } from './tolerated-errors.ts';
import { hostFailureOf } from './host-failure.ts';

/** A trace note: a program has exited. */
export interface EndNote {
  readonly kind: 'end';
  readonly exitCode: number;
  /** The signal that killed the program, or null. */
  readonly signal: string | null;
  /** The uncaught error; null for none. */
  readonly error: ProgramRecord['lastError'];
}

/** A trace note: a program was restarted on a running machine. */
export interface StartNote {
  readonly kind: 'start';
  /** The version that was started. Absent if the program has only one. */
  readonly version?: Version | 'migration';
}

/**
 * Returns true if a trace note records that a program has started, and false if it records an exit by error
 * or signal, after which the program accepts no requests. Returns undefined for any other note.
 */
export function runsAfter(note: unknown): boolean | undefined {
  const lifecycleNote = note as EndNote | StartNote | null;
  if (lifecycleNote?.kind === 'start') return true;
  // After a normal exit, the machine still sends the plan's requests.
  return lifecycleNote?.kind === 'end' && (lifecycleNote.signal !== null || lifecycleNote.exitCode !== 0)
    ? false
    : undefined;
}

/** Node's exit code for an unsettled top-level `await`. */
const EXIT_UNSETTLED_TOP_LEVEL_AWAIT = 13;
/** Node's exit code for an exception in an `uncaughtException` handler. */
const EXIT_HANDLER_FAILED = 7;

/** The time after an uncaught error within which an exit counts as its consequence. A handler may shut down gracefully. */
const SHUTDOWN_MICROS = 30_000_000;

/** Grace period between SIGTERM and SIGKILL in an upgrade or downgrade, as with `docker stop`. */
const GRACE_MICROS = 10_000_000;

/**
 * Handles a program's exit (normal, by an error or by a signal) and its restart.
 *
 * Every exit but that of `failRun` goes through `end`, which acts only while `exitCode` is null. `finish` and
 * `crash` get there through `exit`, which emits the `exit` event; `signal` and `stop` skip that. A restart
 * creates a new instance.
 */
export class Termination {
  /**
   * The program's exit code, or null while it is running. While it is set, `program()` throws `ExitError`. It
   * is null again after the step that sets `hasFinished`, so a test for an exit must check both.
   */
  exitCode: number | null = null;
  /**
   * Whether the program has exited normally because its event loop was empty. Its machine can still execute
   * requests.
   */
  hasFinished = false;
  /**
   * The callback set with `process.setUncaughtExceptionCaptureCallback`, or null. It receives all uncaught
   * errors instead of the other handlers.
   */
  capture: ((error: unknown) => void) | null = null;
  /** Passes an error to the domain in which it was thrown. Returns false if there is none. */
  passToDomain: ((error: unknown) => boolean) | null = null;
  /** The callbacks that `end` runs, after it has set `exitCode`. */
  readonly atEnd = new Set<() => void>();
  /** The uncaught error that has ended the program, or null. */
  fatal: { readonly error: unknown; readonly origin: NodeJS.UncaughtExceptionOrigin } | null = null;
  /**
   * Whether a restart is due. `program-process.ts` checks it after each input, and starts the new process.
   */
  isRestartDue = false;
  private readonly kernel: Kernel;
  private readonly files: Files;
  private readonly options: RestartOptions;
  /** Whether the `exit` event has been emitted. */
  isExiting = false;
  /** Whether the program is being stopped so that its other version can start. */
  private isReplaced = false;
  /** Whether a crash of the plan keeps the program from restarting by itself. */
  private isHeld = false;
  /** The signal that killed the program, or the machine's last one, even if the program has handled it. */
  private signalled: string | null = null;
  /** The local time of the machine's last signal, or null. */
  signalledAt: number | null = null;
  private lastError: EndNote['error'] = null;
  /** The error that fails the run, which `RunningProgram.settle` throws. An expected crash sets none. */
  private failure: { readonly error: unknown } | null = null;
  /** The last uncaught error that was offered to the program's handlers, and has not ended it. */
  private handled: { readonly error: unknown; readonly at: number; readonly lastLog: string } | null = null;
  /** Whether `beforeExit` has been emitted. */
  private hasEmittedBeforeExit = false;

  /** Notifies the parent of a child's exit; null for a program that the machine started. */
  private readonly ended: ((ending: ExitStatus) => void) | null;
  /** A child's uncaught error, which goes to its parent instead of failing the run. */
  private thrown: ExitStatus['thrown'] = null;

  constructor(
    kernel: Kernel,
    files: Files,
    options: RestartOptions,
    ended: ((ending: ExitStatus) => void) | null = null,
  ) {
    this.ended = ended;
    this.kernel = kernel;
    this.files = files;
    this.options = options;
  }

  /** Handles an uncaught error. `promise` is the rejected promise, or null for an exception. */
  fail(process: SimulatedProcess, error: unknown, promise: unknown): void {
    refuseBrokenIteration();
    if (error instanceof ExitError || this.exitCode !== null) return;
    const origin = promise === null ? 'uncaughtException' : 'unhandledRejection';
    this.handled = { error, at: this.kernel.now, lastLog: currentProgramOrNull()?.lastLog ?? '' };
    try {
      // Offer the error to the program's handlers in Node's order; the first one that takes it prevents the
      // crash.
      if (promise !== null && isRejectionTaken(process, error, promise)) return;
      const uncaughtError =
        promise === null || error instanceof Error ? error : unhandledRejectionError(error);
      process.emit('uncaughtExceptionMonitor', uncaughtError, origin);
      if (this.passToDomain?.(uncaughtError) === true) return;
      if (this.capture !== null) {
        this.capture(uncaughtError);
        return;
      }
      if (process.emit('uncaughtException', uncaughtError, origin)) {
        if (promise !== null && rejectionMode() === 'strict') process.emit(origin, error, promise);
        return;
      }
    } catch (thrown) {
      // The handler has exited the program, or has thrown.
      if (!(thrown instanceof ExitError)) this.crash(process, thrown, EXIT_HANDLER_FAILED);
      return;
    }
    this.fatal = { error, origin };
    this.crash(process, error);
  }

  private crash(process: SimulatedProcess, error: unknown, code = 1): void {
    this.recordCrash(error);
    this.exit(process, code);
  }

  private recordCrash(error: unknown): void {
    this.handled = null;
    this.lastError = summarizeError(error);
    const ofHost = hostFailureOf(error);
    if (ofHost !== null) this.failure = { error: ofHost };
    else if (this.ended !== null) this.thrown = { error };
    else if (this.expects(error)) log('error', format('Uncaught', error));
    else this.failure ??= { error };
  }

  /** Whether an uncaught error does not fail the run. A delay in the option `restart` alone allows all but faulty code. */
  private expects(error: unknown): boolean {
    const { restart, tolerate } = this.options;
    if (tolerate !== undefined) return isTolerated(error, tolerate);
    if (isProgrammingError(thrownText(error))) return false;
    return restart === undefined ? isFailedStart(this.kernel) : restart !== false;
  }

  /**
   * Exits the program because its event loop is empty, unless `beforeExit` handlers add work. `hasLoaded` is
   * true if the entry module has finished evaluating.
   */
  finish(process: SimulatedProcess, hasLoaded: boolean): void {
    if (!this.hasEmittedBeforeExit && process.listenerCount('beforeExit') > 0) {
      this.hasEmittedBeforeExit = true;
      process.emit('beforeExit', process.exitCode ?? 0);
      // The handlers' work may complete within this step.
      if (this.kernel.isKeptAlive) this.resume();
      return;
    }
    const defaultCode = hasLoaded ? 0 : EXIT_UNSETTLED_TOP_LEVEL_AWAIT;
    // The listeners of `exit` get that code too.
    if (!hasLoaded) process.exitCode ??= defaultCode;
    this.exit(process, undefined, (code) => this.end(code), defaultCode);
    this.hasFinished = this.exitCode === 0 && this.ended === null;
  }

  /** Called when there is work again, so that `beforeExit` can be emitted once more. */
  resume(): void {
    this.hasEmittedBeforeExit = false;
  }

  /**
   * After the step in which the program finished normally, clears its exit code so that its machine can execute
   * requests.
   */
  clearExitCodeIfFinished(): void {
    if (this.hasFinished) this.exitCode = null;
  }

  /** Delivers a signal. */
  signal(process: SimulatedProcess, signal: string): void {
    if (this.exitCode !== null || this.hasFinished) return;
    const number = SIGNAL_NUMBERS[signal] ?? 0;
    // A machine restarts a program that it has signalled, however that program exits.
    if (this.ended === null && isSignal(signal))
      [this.signalled, this.signalledAt] = [signal, this.kernel.now];
    if (signal !== 'SIGKILL' && process.emit(signal, signal, number)) return;
    if (NON_TERMINATING_SIGNALS.includes(signal)) return;
    this.signalled = signal;
    this.end(128 + number);
  }

  /**
   * Stops the program for an upgrade or downgrade, with SIGTERM and later SIGKILL. The other version then
   * starts, however this one exits.
   */
  replace(process: SimulatedProcess): void {
    if (this.exitCode !== null || this.hasFinished) {
      this.isRestartDue = true;
      return;
    }
    if (!this.isReplaced) this.kernel.after(GRACE_MICROS, () => this.signal(process, 'SIGKILL'));
    this.isReplaced = true;
    this.signal(process, 'SIGTERM');
  }

  /** Keeps the program from restarting by itself until {@link Termination.release}. */
  hold(): void {
    this.isHeld = true;
  }

  /** Ends {@link Termination.hold}, and restarts the program at once if it has exited. */
  release(): void {
    const hasShutDown = this.hasFinished && this.signalled !== null;
    this.isRestartDue ||= this.isHeld && (this.exitCode !== null || hasShutDown);
    this.isHeld = false;
  }

  /** Whether the program has exited with code 0, without a signal. */
  get hasSucceeded(): boolean {
    return this.exitCode === 0 && this.signalled === null;
  }

  /** Fails the run, even if the program catches the error. */
  failRun(error: Error): void {
    this.failure = { error };
    this.exitCode ??= 1;
  }

  /** Emits `exit`, whose listeners can still change the code, then calls `end` with the final code. */
  exit(
    process: SimulatedProcess,
    code: number | undefined,
    end = (last: number): void => this.end(last),
    defaultCode = 0,
  ): void {
    if (this.exitCode !== null) return;
    process.exitCode = code ?? process.exitCode;
    if (!this.isExiting) {
      this.isExiting = true;
      Object.assign(process, { _exiting: true });
      try {
        process.emit('exit', process.exitCode ?? 0);
      } catch (error) {
        if (!(error instanceof ExitError)) this.crash(process, error);
      }
    }
    end(Number(process.exitCode ?? defaultCode));
  }

  /** Returns and clears the error that is to fail the run; null for none. */
  takeFailure(): { readonly error: unknown } | null {
    const { failure } = this;
    this.failure = null;
    return failure;
  }

  /** Exits at once, without an `exit` event. */
  stop(code: number): void {
    this.end(code);
  }

  /** A handler that logs an uncaught error and then exits with an error code has not prevented the crash. */
  private blameHandledError(code: number): void {
    const { handled, kernel, options } = this;
    if (handled === null || this.ended !== null) return;
    // A shutdown may fail because others are down. A signal that kills the program is no consequence of the error.
    const isInShutdown = this.signalledAt !== null && handled.at >= this.signalledAt;
    if (
      this.signalled !== null &&
      !(isInShutdown && code < 128 && isProgrammingError(thrownText(handled.error)))
    )
      return;
    // `tolerate` may also name what the handler has logged.
    const { lastLog = '' } = currentProgramOrNull() ?? {};
    const isDeclared = lastLog !== handled.lastLog && isTolerated(lastLog, options.tolerate ?? []);
    if (kernel.now - handled.at <= SHUTDOWN_MICROS && !isDeclared) this.recordCrash(handled.error);
  }

  /** Ends the process. Its machine keeps running, and may restart it. */
  private end(code: number): void {
    if (this.exitCode !== null) return;
    if (code !== 0) this.blameHandledError(code);
    this.exitCode = code;
    for (const action of this.atEnd) action();
    const { signalled: signal, lastError, thrown } = this;
    if (this.ended !== null) {
      this.kernel.end();
      this.files.disk.handOver(
        this.kernel,
        this.kernel.host.programs.get(this.kernel.self)?.kernel ?? this.kernel,
      );
      this.ended({ exitCode: code, signal, thrown });
      return;
    }
    this.kernel.note({ kind: 'end', exitCode: code, signal, error: lastError } satisfies EndNote);
    this.kernel.end();
    this.files.disk.handOver(this.kernel, this.kernel);
    // A program that is replaced by its other version must start again even if restarts are disabled.
    const options = this.isReplaced && this.options.restart === false ? {} : this.options;
    const delay = code === 0 && signal === null ? null : restartDelay(options);
    if (delay === null) return;
    this.kernel.after(delay, () => {
      this.isRestartDue ||= !this.isHeld;
    });
  }
}

/** The error that handlers get for a rejection with a non-error reason. */
function unhandledRejectionError(reason: unknown): Error {
  const isInstance = typeof reason === 'object' && typeof reason?.constructor === 'function';
  const reasonText = isInstance ? `#<${reason.constructor.name}>` : thrownText(reason);
  const message =
    'This error originated either by throwing inside of an async function without a catch block, or by rejecting a promise which ' +
    `was not handled with .catch(). The promise rejected with the reason "${reasonText}".`;
  return Object.assign(new Error(message), {
    code: 'ERR_UNHANDLED_REJECTION',
    name: 'UnhandledPromiseRejection',
  });
}

function summarizeError(error: unknown): EndNote['error'] {
  const [message = ''] = thrownText(error).split('\n', 1);
  const place =
    error instanceof Error ? currentProgramOrNull()?.sourceLocations?.firstOwnLocation(error) : null;
  return { message, place: place ?? null };
}

const rejectionMode = (): string => currentProgramOrNull()?.loader?.project.mode.rejections ?? 'throw';

/** Offers an unhandled rejection to the program, as `--unhandled-rejections` says. Returns false if it becomes an exception. */
function isRejectionTaken(process: SimulatedProcess, error: unknown, promise: unknown): boolean {
  const mode = rejectionMode();
  if (mode === 'strict') return false;
  const isHandled = process.emit('unhandledRejection', error, promise);
  if (mode === 'throw') return isHandled;
  if (mode === 'warn' || (mode !== 'none' && !isHandled))
    process.emitWarning(thrownText(error), 'UnhandledPromiseRejectionWarning');
  if (mode === 'warn-with-error-code' && !isHandled) process.exitCode = 1;
  return true;
}
