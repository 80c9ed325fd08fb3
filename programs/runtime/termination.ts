import { format } from 'node:util';
import type { ProgramRecord, Version } from '../../sim/index.ts';
import { ExitError, running } from './current.ts';
import type { Ending } from '../os/processes/child-processes.ts';
import type { Files } from '../os/disk/files.ts';
import type { Kernel } from './kernel.ts';
import { log } from '../node/process/console.ts';
import type { SimulatedProcess } from '../node/process/process.ts';
import { restartDelay } from './restart.ts';
import type { Restart } from './restart.ts';
import { HARMLESS, SIGNAL_NUMBERS, isSignal } from './signals.ts';

/** A program has ended. */
export interface EndNote {
  readonly kind: 'end';
  readonly exitCode: number;
  /** What has ended it; null: no signal. */
  readonly signal: string | null;
  /** The error that nothing has caught; null: it ended itself. */
  readonly error: ProgramRecord['lastError'];
}

/** A machine that runs has started its program again. */
export interface StartNote {
  readonly kind: 'start';
  /** Absent: it has one version. */
  readonly version?: Version | 'migration';
}

/** Whether a program can be asked for something after this note; undefined if it is about something else. */
export function runsAfter(note: unknown): boolean | undefined {
  const told = note as EndNote | StartNote | null;
  if (told?.kind === 'start') return true;
  // The machine of one that has only finished its work still makes requests.
  return told?.kind === 'end' && (told.signal !== null || told.exitCode !== 0) ? false : undefined;
}

/** How Node ends a program whose module waits for something that cannot happen any more, */
const NEVER_LOADED = 13;
/** and one in which a handler for uncaught errors has failed itself. */
const HANDLER_FAILED = 7;

/** So long a program has after SIGTERM until it is killed for its other version, as with `docker stop`. */
const GRACE_MICROS = 10_000_000;

/** How a program ends, by itself, by an error or by a signal, and whether its machine starts it again. */
export class Termination {
  /** Null while the program runs. */
  exitCode: number | null = null;
  /** Whether it has ended because nothing was left to do. Its machine can still be asked for something. */
  hasFinished = false;
  /** Takes all errors that nothing has caught, in the place of the program's other handlers. */
  capture: ((error: unknown) => void) | null = null;
  /** Takes an error for the domain in which it was thrown. Returns false if there is none. */
  takes: ((error: unknown) => boolean) | null = null;
  /** Called when the process is gone, however it has ended. */
  readonly atEnd = new Set<() => void>();
  /** Whether it is time to start the program anew. */
  startsAgain = false;
  private readonly kernel: Kernel;
  private readonly files: Files;
  private readonly restart: Restart;
  /** Whether it is told that it ends. */
  isExiting = false;
  /** Whether it has to make way for its other version. */
  private isReplaced = false;
  private signalled: string | null = null;
  private lastError: EndNote['error'] = null;
  private failure: { readonly error: unknown } | null = null;
  /** Whether the program has been told that nothing is left to do. */
  private isTold = false;

  /** Told of the end of a program that another one has started; null: the machine has. */
  private readonly ended: ((ending: Ending) => void) | null;
  private thrown: Ending['thrown'] = null;

  constructor(
    kernel: Kernel,
    files: Files,
    restart: Restart,
    ended: ((ending: Ending) => void) | null = null,
  ) {
    this.ended = ended;
    this.kernel = kernel;
    this.files = files;
    this.restart = restart;
  }

  /** The program has thrown an error that nothing has caught. `promise`: the one that was rejected with it; null: none was. */
  fail(process: SimulatedProcess, error: unknown, promise: unknown): void {
    if (error instanceof ExitError || this.exitCode !== null) return;
    const origin = promise === null ? 'uncaughtException' : 'unhandledRejection';
    try {
      if (promise !== null && process.emit(origin, error, promise)) return;
      const told = promise === null || error instanceof Error ? error : rejectedWith(error);
      process.emit('uncaughtExceptionMonitor', told, origin);
      if (this.takes?.(told) === true) return;
      if (this.capture !== null) {
        this.capture(told);
        return;
      }
      if (process.emit('uncaughtException', told, origin)) return;
    } catch (thrown) {
      // The handler has ended the program, or has failed itself.
      if (!(thrown instanceof ExitError)) this.crash(process, thrown, HANDLER_FAILED);
      return;
    }
    this.crash(process, error);
  }

  private crash(process: SimulatedProcess, error: unknown, code = 1): void {
    this.lastError = inShort(error);
    // Who says when it starts again expects it to end like this.
    if (this.ended !== null) this.thrown = { error };
    else if (typeof this.restart === 'string') log('error', format('Uncaught', error));
    else this.failure ??= { error };
    this.exit(process, code);
  }

  /**
   * Nothing is left to do for the program: it ends, unless its handlers find more. `hasLoaded`: whether its module has run to the
   * end.
   */
  finish(process: SimulatedProcess, hasLoaded: boolean): void {
    if (!this.isTold && process.listenerCount('beforeExit') > 0) {
      this.isTold = true;
      process.emit('beforeExit', process.exitCode ?? 0);
      // What the handlers begin may be over before the step is.
      if (this.kernel.isAwaited) this.resume();
      return;
    }
    const usual = hasLoaded ? 0 : NEVER_LOADED;
    this.exit(process, undefined, (code) => this.end(code), usual);
    this.hasFinished = this.exitCode === 0 && this.ended === null;
  }

  /** There is something to do again. */
  resume(): void {
    this.isTold = false;
  }

  /** The step is over in which the program has finished: from now on, only its machine does anything. Returns whether that is so. */
  rest(): boolean {
    if (!this.hasFinished || this.exitCode === null) return false;
    this.exitCode = null;
    return true;
  }

  /** A signal has come. */
  signal(process: SimulatedProcess, signal: string): void {
    if (this.exitCode !== null || this.hasFinished) return;
    const number = SIGNAL_NUMBERS[signal] ?? 0;
    // A machine starts a program again that it has told to end, however that ends.
    if (this.ended === null && isSignal(signal)) this.signalled = signal;
    if (signal !== 'SIGKILL' && process.emit(signal, signal, number)) return;
    if (HARMLESS.includes(signal)) return;
    this.signalled = signal;
    this.end(128 + number);
  }

  /** Ends the program for its other version, which then starts however this one has ended. */
  replace(process: SimulatedProcess): void {
    if (this.exitCode !== null || this.hasFinished) {
      this.startsAgain = true;
      return;
    }
    if (!this.isReplaced) this.kernel.after(GRACE_MICROS, () => this.signal(process, 'SIGKILL'));
    this.isReplaced = true;
    this.signal(process, 'SIGTERM');
  }

  /** Whether it has ended by itself, and without an error. */
  get hasSucceeded(): boolean {
    return this.exitCode === 0 && this.signalled === null;
  }

  /** The run cannot go on, whatever the program makes of the error. */
  refuse(error: Error): void {
    this.failure = { error };
    this.exitCode ??= 1;
  }

  /** Ends the program. What listens for that can still change the code. `end`: does it then. */
  exit(
    process: SimulatedProcess,
    code: number | undefined,
    end = (last: number): void => this.end(last),
    usual = 0,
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
    end(Number(process.exitCode ?? usual));
  }

  /** What has ended the program since the last call; null: no error has. */
  takeFailure(): { readonly error: unknown } | null {
    const { failure } = this;
    this.failure = null;
    return failure;
  }

  /** Ends it at once, without a word. */
  stop(code: number): void {
    this.end(code);
  }

  /** The process is gone. Its machine goes on, and may start it again. */
  private end(code: number): void {
    if (this.exitCode !== null) return;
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
    const restart = this.isReplaced && this.restart === false ? undefined : this.restart;
    const delay = code === 0 && signal === null ? null : restartDelay(restart);
    if (delay === null) return;
    this.kernel.after(delay, () => {
      this.startsAgain = true;
    });
  }
}

/** What handlers of errors are told of a promise that was rejected with something else. */
function rejectedWith(reason: unknown): Error {
  const told =
    typeof reason === 'object' && reason !== null ? `#<${reason.constructor.name}>` : String(reason);
  const message =
    'This error originated either by throwing inside of an async function without a catch block, or by rejecting a promise which ' +
    `was not handled with .catch(). The promise rejected with the reason "${told}".`;
  return Object.assign(new Error(message), { code: 'ERR_UNHANDLED_REJECTION' });
}

function inShort(error: unknown): EndNote['error'] {
  const [message = ''] = String(error).split('\n', 1);
  const place = error instanceof Error ? running()?.places?.firstOwn(error) : null;
  return { message, place: place ?? null };
}
