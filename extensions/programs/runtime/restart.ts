import { microsOfText } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { ProgramOptions } from './program-options.ts';
import type { Invocation } from './simulated-process.ts';
import { checkTolerated } from './tolerated-errors.ts';

const DEFAULT_DELAY_MICROS = 1_000_000;

/** The options that say what follows a program's exit. */
export type RestartOptions = Pick<Invocation, 'restart' | 'restartAfter' | 'tolerate'>;

/**
 * Validates those options of the named function, and returns them.
 *
 * @throws {TypeError} if one is invalid
 */
export function restartOptionsOf(
  caller: string,
  { restart, restartAfter, tolerate }: Pick<ProgramOptions, keyof RestartOptions>,
): RestartOptions {
  if (restart !== undefined && restartAfter !== undefined)
    throw new TypeError(`${caller}: give only one of restart and restartAfter`);
  checkTolerated(caller, tolerate);
  restartDelay({ restart, restartAfter });
  return { restart, restartAfter, tolerate };
}

/** The restart delay in microseconds; null for no restart. */
export function restartDelay({ restart, restartAfter }: RestartOptions): Micros | null {
  if (restart === false) return null;
  if (restart !== undefined) return microsOfText('restart', restart);
  return restartAfter === undefined ? DEFAULT_DELAY_MICROS : microsOfText('restartAfter', restartAfter);
}
