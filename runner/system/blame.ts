import { ImpureProcessError, SpecError, isFrozenWrite } from '../../sim/index.ts';
import { CommandError, messageOf } from '../host/command-error.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { faultOf } from './repeat-later.ts';

/** Separates errors of the user's own code, such as a property's, from faults in Lockstep. */
export async function blamed<R>(loaded: LoadedSystem, action: () => Promise<R>): Promise<R> {
  try {
    return await action();
  } catch (error) {
    throw blame(loaded, error);
  }
}

/** The error as one of the user's system, if it comes from there. */
export function blame(loaded: LoadedSystem, error: unknown): unknown {
  if (error instanceof CommandError || error instanceof SpecError) return error;
  if (error instanceof ImpureProcessError) return faultOf(error, loaded.stackOf);
  const [place] = loaded.stackOf(error);
  if (place === undefined) return error;
  // A property that sorts a list of a state, for instance.
  const hint = isFrozenWrite(error) ? ' (states are immutable: change a copy)' : '';
  const message = `it throws an error during a run: ${messageOf(error)}${hint}`;
  return new CommandError('system', message, { position: place.position, cause: error });
}
