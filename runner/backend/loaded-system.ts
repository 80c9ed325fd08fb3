import type { Flow } from '../../exports/index.ts';
import type { DefinedSystem } from '../../sim/index.ts';
import type { ExternalInputs } from './external-inputs.ts';
import type { StackOf } from '../host/stack-places.ts';

/** A system of the user's own, as its module defines it. */
export interface LoadedSystem {
  /** Path of its module, as given. */
  readonly path: string;
  /** What it is called: the name of its file. */
  readonly name: string;
  /** Digest of the module and of all that it imports but Lockstep. */
  readonly digest: string;
  readonly system: DefinedSystem;
  /** What its module exports as `flow`, for `check`. */
  readonly flow?: Flow;
  /**
   * Loads the same code again, without what earlier runs have left in variables of the module. Null where only a test has the
   * system.
   */
  readonly reload: (() => DefinedSystem) | null;
  /** What its code has read so far besides its modules; absent where only a test has the system. */
  readonly inputs?: () => ExternalInputs;
  /** Finds the places of errors in the user's code. */
  readonly stackOf: StackOf;
  /** The commit that its programs begin with, and a line that says which do. Absent: they begin with the working tree. */
  readonly upgrade?: { readonly commit: string; readonly note: string };
  /** It comes with Lockstep, whose own tests hold it to what is looked for in the code of others. Absent: it does not. */
  readonly isShipped?: true;
}
