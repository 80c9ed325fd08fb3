import type { SimulationBackend } from '../runner/backend/simulation-backend.ts';
import type { ThreadJob } from '../runner/threads/thread-pool.ts';
import type { CommandHost } from './command-host.ts';
import type { ExitCode } from './exit-code.ts';
import type { Printer } from './output/printer.ts';
import type { Subcommand } from './subcommand.ts';

/** What an extension adds to the command. Each part is loaded only when it is used. */
export interface Extension {
  readonly commands: readonly ExtensionCommand[];
  /** The jobs that its commands give to worker threads, by name. */
  readonly threadJobs?: Readonly<Record<string, () => Promise<ThreadJob<never, never, unknown>>>>;
  /** The further arguments of `init`. */
  readonly setups?: readonly ProjectSetup[];
}

/** A subcommand of an extension. */
export interface ExtensionCommand {
  readonly name: string;
  /** The subcommand after which the help lists it, under the same heading. */
  readonly after: string;
  load(this: void): Promise<Subcommand>;
}

/** An argument of `init` that sets the user's project up in its own way. */
export interface ProjectSetup {
  readonly name: string;
  /** What it sets up, for the help. */
  readonly about: string;
  /** `tests` is the project's test command, or empty. */
  execute(
    tests: readonly string[],
    show: Printer,
    host: CommandHost,
    backend: SimulationBackend,
  ): Promise<ExitCode>;
}
