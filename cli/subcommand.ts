import type { SimulationBackend } from '../runner/backend/simulation-backend.ts';
import type { CommandHost } from './command-host.ts';
import type { ExitCode } from './exit-code.ts';
import type { ShowOptions } from './options/command-request.ts';
import type { RawOptions } from './options/raw-options.ts';
import type { Show } from './output/show.ts';

/** What the arguments ask a command for, read and checked. */
export interface Request extends ShowOptions {
  readonly command: string;
  /** The known bug that the code is to have in it, or null; absent: it makes no difference. */
  readonly mutant?: string | null;
}

/** What a command does, and with which files. */
export interface Action<R extends Request = Request> {
  /** The files that it reads, as paths from the current directory; absent: none. */
  inputs?(request: R): readonly string[];
  /** How long each of them may be; absent: as long as YAML may. */
  readonly mostBytes?: number;
  execute(
    request: R,
    show: Show,
    host: CommandHost,
    backend: SimulationBackend,
  ): ExitCode | Promise<ExitCode>;
}

/** What a subcommand was given. */
export interface Given {
  /** The words behind its name. */
  readonly words: readonly string[];
  /** Its own options. */
  readonly own: Readonly<Partial<Record<string, string | true>>>;
  /** Those of the whole command. */
  readonly raw: RawOptions;
}

/** A subcommand: all that the help, the reading of its arguments and its errors need, and what it does. */
export interface Subcommand<R extends Request = Request> extends Action<R> {
  readonly name: string;
  /** What the help says in one line. */
  readonly about: string;
  /** The words behind its name, `<file>` or `[subject]`, each with what it is. */
  readonly words?: readonly (readonly [syntax: string, about: string])[];
  /** What it takes, with an example, for users who leave it out. */
  readonly takes?: string;
  /** Its own options, each with what it does. */
  readonly options?: readonly (readonly [flags: string, about: string])[];
  /** The options of the whole command that it understands. */
  readonly accepts: readonly (keyof RawOptions)[];
  /** Stands below its help: what else it accepts, examples, exit codes. */
  readonly help?: string;
  /** @throws {CommandError} of kind `usage`, if what was given makes no sense */
  read(given: Given): Omit<R, 'command' | keyof ShowOptions>;
}

/** How results are shown, which most subcommands leave to the user. */
export const SHOWING = ['json', 'quiet', 'verbose'] as const;
