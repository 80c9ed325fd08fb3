import { BoundaryError } from '../../platform/programs/boundary-error.ts';
import { ProgramError } from '../../platform/programs/program-error.ts';
import { ImpureProcessError, SpecError, isFrozenWrite } from '../../sim/index.ts';
import { CommandError, messageOf } from '../host/command-error.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { faultOf } from './repeat-later.ts';

/**
 * Runs an action, and reports errors from the user's own code, such as a property, as errors of the system
 * rather than of Lockstep.
 */
export async function withUserErrors<R>(loaded: LoadedSystem, action: () => Promise<R>): Promise<R> {
  try {
    return await action();
  } catch (error) {
    throw attributeError(loaded, error);
  }
}

/**
 * Converts an error that comes from the user's code into a {@link CommandError} with its position. Other
 * errors are returned unchanged.
 */
export function attributeError(loaded: LoadedSystem, error: unknown): unknown {
  if (error instanceof CommandError || error instanceof SpecError || error instanceof BoundaryError)
    return error;
  if (error instanceof ImpureProcessError) return faultOf(error, loaded.stackOf);
  // The programs of other settings than the defaults are loaded by their first run.
  if (error instanceof ProgramError)
    return new CommandError('system', error.message, { position: error.position ?? { file: loaded.path } });
  const [place] = loaded.stackOf(error);
  if (place === undefined) return error;
  // A typical cause is a property that sorts one of a state's lists in place.
  const hint = isFrozenWrite(error) ? ' (states are immutable: change a copy)' : '';
  const message = `it throws an error during a run: ${messageOf(error)}${hint}`;
  return new CommandError('system', message, { position: place.position, cause: error });
}
