import { defineExcuse } from '../../../sim/index.ts';
import type { Excuse } from '../../../sim/index.ts';
import type { Invocation } from '../runtime/simulated-process.ts';

/** The options `restart` and `tolerate` declare that a program may exit on an uncaught error. */
export const DECLARED_EXIT = defineExcuse({ effect: 'exempt', cause: 'as a declared exit' });

/** A server may fail to start while a fault keeps it from reaching another. */
export const FAILED_START = defineExcuse({ effect: 'exempt', cause: 'as a failed start after a fault' });

/** An error of the language itself, or a failed assertion, shows a bug in the program, even if a fault has led it there. */
export const FAULTY_START = defineExcuse({
  effect: 'undecided',
  cause: 'for a programming error in a start after a fault',
  remedy: 'To decide it, give the program `tolerate`, with the errors on which it may exit.',
});

/** The errors that the runtimes raise for faulty code. `fetch` reports a network error as a TypeError too. */
const PROGRAMMING_ERROR =
  /^(?:TypeError: (?!fetch failed|terminated)|ReferenceError: |AssertionError\b|panic: runtime error: )/;

/** Whether the text of an uncaught error shows faulty code. */
export function isProgrammingError(error: string): boolean {
  return PROGRAMMING_ERROR.test(error);
}

/** Returns the reason why an uncaught error has not failed the run. `Termination` decides that. */
export function excuseOfExit(
  { restart, tolerate }: Pick<Invocation, 'restart' | 'tolerate'>,
  error: string,
): Excuse {
  if (restart !== undefined || tolerate !== undefined) return DECLARED_EXIT;
  return isProgrammingError(error) ? FAULTY_START : FAILED_START;
}
