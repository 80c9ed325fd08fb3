import type { SimulationBackend } from '../runner/backend/simulation-backend.ts';
import type { CommandHost } from './command-host.ts';
import type { ExitCode } from './exit-code.ts';
import type { ShowOptions } from './options/command-request.ts';
import type { RawOptions } from './options/raw-options.ts';
import type { Printer } from './output/printer.ts';

/** The parsed and validated arguments of a command. */
export interface Request extends ShowOptions {
  readonly command: string;
  /** The known bug to patch into the code, or null. Absent for commands that it does not affect. */
  readonly mutant?: string | null;
}

/** The implementation of a command, and the files that it reads. */
export interface Action<R extends Request = Request> {
  /** Returns the files that the command reads, relative to the current directory. Default: none. */
  inputs?(request: R): readonly string[];
  /** The maximum size of each input file. Default: the limit for YAML files. */
  readonly maxInputBytes?: number;
  /** `loadBackend` loads the simulator with the built-in system, which takes most of a short command's time. */
  execute(
    request: R,
    show: Printer,
    host: CommandHost,
    loadBackend: () => Promise<SimulationBackend>,
  ): ExitCode | Promise<ExitCode>;
}

/** The raw arguments and options of a subcommand. */
export interface SubcommandArguments {
  /** The positional arguments after the subcommand's name. */
  readonly positionals: readonly string[];
  /** The subcommand's own options. */
  readonly own: Readonly<Partial<Record<string, string | true>>>;
  /** The values of its options that can be given several times. */
  readonly repeated?: Readonly<Partial<Record<string, readonly string[]>>>;
  /** The options of the top-level command. */
  readonly raw: RawOptions;
}

/** The definition of a subcommand: its help, its arguments and options, and its implementation. */
export interface Subcommand<R extends Request = Request> extends Action<R> {
  readonly name: string;
  /** How `--help` lists it. Default: its name. */
  readonly term?: string;
  /** The one-line description in `--help`. */
  readonly about: string;
  /** The positional arguments, such as `<file>` or `[subject]`, each with its description. */
  readonly positionals?: readonly (readonly [syntax: string, about: string])[];
  /** A description of the required argument with an example, for the error when it is missing. */
  readonly takes?: string;
  /** The subcommand's own options, each with its description. */
  readonly options?: readonly (readonly [flags: string, about: string])[];
  /** Its own options that can be given several times. */
  readonly repeatable?: readonly (readonly [flags: string, about: string])[];
  /** The top-level options that the subcommand accepts. */
  readonly accepts: readonly (keyof RawOptions)[];
  /** The descriptions of those top-level options that mean something else here than in a run. */
  readonly describes?: Readonly<Partial<Record<keyof RawOptions, string>>>;
  /** The text below the subcommand's options: examples and exit codes. */
  readonly help?: string;
  /** Rewrites the arguments before they are parsed, if the subcommand is the first of them. */
  rewrite?(this: void, argv: readonly string[]): readonly string[];
  /**
   * Converts the raw arguments to a request.
   *
   * @throws {CommandError} of kind `usage` if they are invalid
   */
  read(given: SubcommandArguments): Omit<R, 'command' | keyof ShowOptions>;
}

/** The output format options, which most subcommands accept. */
export const OUTPUT_OPTIONS = ['json', 'quiet', 'verbose'] as const;
