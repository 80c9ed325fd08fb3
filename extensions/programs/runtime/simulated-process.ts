import type { EventEmitter } from 'node:events';
import type { Writable, Readable } from 'node:stream';
import type { ToleratedErrors } from './tolerated-errors.ts';
import type { Duration } from '../../../sim/index.ts';
import type { InitialFiles } from '../../../platform/programs/loadable-process.ts';

/** The startup parameters of a program. */
export interface Invocation {
  readonly file: string;
  /** The value of `process.argv0`. Default: `node`. */
  readonly argv0?: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The paths of env files from which further variables are loaded. */
  readonly envFiles?: readonly string[];
  /** Called when the program reads a variable of `process.env`. */
  readonly onVariableRead?: (name: string, value: unknown) => void;
  /** The files on the program's disk at its first start. */
  readonly files: InitialFiles;
  readonly restart?: Duration | false | undefined;
  readonly restartAfter?: Duration | undefined;
  readonly tolerate?: ToleratedErrors | undefined;
  /**
   * The process id, if it is already assigned, as for a child process. A worker thread has the `pid` of its
   * process.
   */
  readonly pid?: number;
  readonly ppid?: number;
  /** Intercepts writes to stdout (1) and stderr (2). Returns false if the text should be logged. */
  readonly output?: (descriptor: number, text: string) => boolean;
}

/** The part of a program's `process` that the simulator uses. */
export type SimulatedProcess = EventEmitter & {
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  readonly pid: number;
  /** The environment variables, which the program may change. */
  readonly env: Readonly<Record<string, string>>;
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  exitCode: number | string | null | undefined;
  exit(code?: number): never;
  reallyExit(code: number): never;
  emitWarning(warning: unknown, type?: string, code?: string): void;
};
