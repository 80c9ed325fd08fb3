import type { CodePoint } from '../../reports/index.ts';
import type {
  DefinedSystem,
  Micros,
  ProcessTypes,
  ReportFormatters,
  RunObserver,
  RunSpec,
} from '../../sim/index.ts';
import type { ExternalInputs } from '../external-inputs.ts';
import type { ProgramProbes } from './code-meter.ts';
import type { EarlierRelease, FolderOf, PatchedFiles } from './loadable-process.ts';

/**
 * The extension point for a kind of node: all that the runner knows of nodes that run programs. A run of a
 * built-in system does not load its implementation.
 */
export interface ProgramSupport {
  /** Loads and profiles a system's programs, and returns the digest of their code. */
  load(
    system: DefinedSystem,
    folderOf?: FolderOf,
    earlier?: EarlierRelease,
    patched?: PatchedFiles,
  ): Promise<string>;
  /** Describes the messages and notes of programs. */
  readonly labels: ReportFormatters;
  /** Creates the observers of one run. `isHandWritten` says whether a user has written all its faults. */
  observers(isHandWritten: boolean): readonly RunObserver<ProcessTypes>[];
  /** Returns the ids of the properties of programs that a campaign need not exercise. */
  optionalProperties(listsFaults: boolean): readonly string[];
  /** Returns the files and variables that a system's programs have read so far. */
  inputsOf(system: DefinedSystem): ExternalInputs;
  /** Returns the values that the named inputs of its programs have on this machine. */
  currentInputsOf(system: DefinedSystem, names: readonly string[]): ExternalInputs;
  /** Executes a run twice more with `runToEnd`, and describes where the two executions first differ. */
  causesOfDifference(
    spec: () => RunSpec<ProcessTypes>,
    runToEnd: (spec: RunSpec<ProcessTypes>) => Promise<void>,
  ): Promise<readonly string[]>;
  /**
   * Adds probes to the loaded programs of a system, and returns their points, whose files are named from
   * `directory`.
   */
  measure(system: DefinedSystem, directory: string, probes: ProgramProbes): Promise<readonly CodePoint[]>;
  /** Returns the stacks of the goroutines behind the state of a node; undefined if it runs no Go program. */
  goroutinesOf(state: unknown, now: Micros): readonly string[] | undefined;
}
