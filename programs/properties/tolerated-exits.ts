import { defineExcuse } from '../../sim/index.ts';
import type { Excuse } from '../../sim/index.ts';
import type { Invocation } from '../runtime/simulated-process.ts';

/** The options `restart` and `tolerate` declare that a program may exit on an uncaught error. */
export const DECLARED_EXIT = defineExcuse({ effect: 'exempt', cause: 'as a declared exit' });

/** A server may fail to start while a fault keeps it from reaching another. */
export const FAILED_START = defineExcuse({ effect: 'exempt', cause: 'as a failed start after a fault' });

/** Returns the reason why an uncaught error has not failed the run. `Termination` decides that. */
export function excuseOfExit({ restart, tolerate }: Pick<Invocation, 'restart' | 'tolerate'>): Excuse {
  return restart === undefined && tolerate === undefined ? FAILED_START : DECLARED_EXIT;
}
