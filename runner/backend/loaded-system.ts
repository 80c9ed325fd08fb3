import type { DefinedSystem } from '../../sim/index.ts';
import type { Probes } from '../coverage/probes.ts';
import type { StackOf } from '../host/stack-locations.ts';
import type { ExternalInputs } from '../../platform/external-inputs.ts';
import type { ProgramSupport } from '../../platform/programs/program-support.ts';

/** A user's system, loaded from its module. */
export interface LoadedSystem {
  /** The path of the module, as the user gave it. */
  readonly path: string;
  /** The system's name, which is the name of its file. */
  readonly name: string;
  /** A digest of the module and of everything that it imports, except Lockstep. */
  readonly digest: string;
  /** The Go version that built its Go programs, if it has any. Several versions are joined by `+`. */
  readonly go?: string;
  readonly system: DefinedSystem;
  /** Null for a built-in system, which has no programs, and if Lockstep is built without their extension. */
  readonly programSupport: ProgramSupport | null;
  /** The module's `flow` export, which the `check` command uses. */
  readonly flow?: (...input: never[]) => unknown;
  /**
   * Loads the same code again, with fresh module-level variables. Null if the system exists only inside a
   * test.
   */
  readonly reload: (() => DefinedSystem) | null;
  /**
   * Returns the external inputs that the code has read so far. Absent if the system exists only inside a
   * test.
   */
  readonly inputs?: () => ExternalInputs;
  /** Returns the values that the named inputs have on this machine. Absent if `inputs` is. */
  readonly currentInputs?: (names: readonly string[]) => ExternalInputs;
  /** The probes in the code of the nodes. Absent unless coverage is measured. */
  readonly probes?: Probes;
  /** Finds the source locations of an error in the user's code. */
  readonly stackOf: StackOf;
  /**
   * The commit whose code the programs start with, and a note that names those programs. If absent, they
   * start with the working tree.
   */
  readonly upgrade?: { readonly commit: string; readonly note: string };
  /**
   * Set for a system that ships with Lockstep. Lockstep's own tests then replace the checks that users' code
   * gets at run time.
   */
  readonly isShipped?: true;
}
