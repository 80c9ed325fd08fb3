import type { ProcessTypes, SettlingProcess, WithServiceFaults, Process } from '../../sim/index.ts';
import type { InitialFiles } from '../os/disk/initial-files.ts';
import { isSettling } from '../../sim/index.ts';

/** A node that runs a program, a server or a mock: the result of `program`, `postgres`, `httpService` and the like. */
export interface ProgramProcess extends SettlingProcess<ProcessTypes>, Partial<WithServiceFaults> {
  /** Only on a shared disk: its initial files. */
  readonly sharedFiles?: InitialFiles;
  /** Only on a database, once loaded: the paths of its schema files. */
  schemaFiles?(): readonly string[];
  /**
   * Loads the code, before any run. Returns its digest, including the modules that runs have loaded so far.
   * `earlier`: the release that it starts with.
   */
  load(folderOf?: FolderOf, earlier?: EarlierRelease): Promise<string>;
  /** The observed behaviour of the program with this state, for tuning faults. */
  habits(state: unknown): Habits;
  /** Whether the program's module has finished evaluating, including top-level `await`, or the program has exited. */
  hasLoaded(state: unknown): boolean;
}

/** The folder of the source file in which an error was made; undefined if that is not known. */
export type FolderOf = (error: Error) => string | undefined;

/** An earlier release of the project. Each function gives its counterpart of a path in the working tree, or null if it has none. */
export interface EarlierRelease {
  /** With its dependencies, and built. */
  program(path: string): Promise<string | null>;
  /** A file or a folder, as it was committed. */
  files(path: string): Promise<string | null>;
}

/** Whether a process runs a program. */
export function isProgram(process: Process<ProcessTypes>): process is ProgramProcess {
  return isSettling(process) && 'load' in process;
}

/** The observed behaviour of a program since its start. */
export interface Habits {
  /** The delays of its timers, in milliseconds. */
  readonly delays: readonly number[];
  readonly syncsFiles: boolean;
  readonly changesFiles?: boolean;
  /**
   * The names of the functions that its module exports; while it is loading, of all exports. Absent if it failed
   * while loading.
   */
  readonly functions?: readonly string[];
  /** The first TCP port that it listens on; null: none. */
  readonly port?: number | null;
}
