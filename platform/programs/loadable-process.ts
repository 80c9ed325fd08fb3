import type { ProcessTypes, SettlingProcess, WithServiceFaults, Process } from '../../sim/index.ts';
import type { CodeMeter } from './code-meter.ts';
import type { RecordedInputs } from './recorded-inputs.ts';
import type { OpenScriptView } from './script-view.ts';
import { isSettling } from '../../sim/index.ts';
import type { WithAudit } from '../../sim/system/audit/audited-run.ts';

/** A node that runs a program, a server or a mock: the result of `program`, `postgres`, `httpService` and the like. */
export interface ProgramProcess
  extends SettlingProcess<ProcessTypes>, Partial<WithServiceFaults>, Partial<WithAudit> {
  /** The initial files of a shared disk. Other processes do not have this field. */
  readonly sharedFiles?: InitialFiles;
  /**
   * Returns the paths of a database's schema files, once it is loaded. Other processes do not have this
   * method.
   */
  schemaFiles?(): readonly string[];
  /** Returns the Go version that built the program, once it is loaded. Other processes do not have this method. */
  goVersion?(): string | undefined;
  /** Set if the program's TLS is real, so that it cannot connect to the simulated TLS of Node programs and servers. */
  readonly hasRealTls?: true;
  /**
   * Loads the program's code, before any run. Returns a digest of the code, including the modules that runs
   * have loaded so far. If `earlier` is given, the program starts in that release.
   */
  load(folderOf?: FolderOf, earlier?: EarlierRelease, patched?: PatchedFiles): Promise<string>;
  /** Returns the recorder of inputs for each loaded version of the program that sees real files. */
  inputs?(): readonly { readonly file: string; readonly inputs: RecordedInputs }[];
  /** Adds probes to the loaded code, for all later runs. */
  measure?(meter: CodeMeter): Promise<void>;
  /**
   * Returns what has been observed of the running program whose node has the state `state`, such as its timer
   * delays. Generated faults are tuned to it.
   */
  habits(state: unknown): ObservedBehaviour;
  /** Whether the program's module has finished evaluating, including top-level `await`, or the program has exited. */
  hasLoaded(state: unknown): boolean;
}

/** A machine's files at its first start, by path. */
export type InitialFiles = Readonly<Record<string, string | Uint8Array>>;

/** The texts that a known bug puts in place of source files, by their real paths. */
export type PatchedFiles = ReadonlyMap<string, string>;

/** Returns the folder of the source file in which an error was created, or undefined if it is unknown. */
export type FolderOf = (error: Error) => string | undefined;

/**
 * An earlier release of the project. Each method maps a path in the working tree to its counterpart in that
 * release, or to null if it has none.
 */
export interface EarlierRelease {
  /** Returns the path of a program in the earlier release, built and with its dependencies installed in a view. */
  program(path: string, openView: OpenScriptView): Promise<string | null>;
  /** Returns the path of a file or folder as it was committed in the earlier release. */
  files(path: string): Promise<string | null>;
}

/** Whether a process runs a program. */
export function isProgram(process: Process<ProcessTypes>): process is ProgramProcess {
  return isSettling(process) && 'load' in process;
}

/** The observed behaviour of a program since its start. */
export interface ObservedBehaviour {
  /** The delays of the timers that the program has set, in milliseconds. */
  readonly delays: readonly number[];
  readonly syncsFiles: boolean;
  readonly changesFiles?: boolean;
  /** Whether a user's program has opened a TCP connection to another machine. */
  readonly connects?: boolean;
  /** The indexes of the other nodes to which a user's program has opened TCP connections. */
  readonly dependencies?: readonly number[];
  /**
   * The names of the functions that the program's module exports, or of all its exports while it is still
   * loading. Absent if loading failed.
   */
  readonly functions?: readonly string[];
  /** The first TCP port that the program listens on, or null if it listens on none. */
  readonly port?: number | null;
  /** The most times that the program has read the clock again within one step. Default: 0. */
  readonly clockRereads?: number;
}
