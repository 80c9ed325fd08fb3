import type { Micros } from '../../sim/index.ts';
import { parseDurationMicros } from './duration.ts';
import type { Duration } from './duration.ts';

/** The delay before a program restarts after it exits; false for never, undefined for the default. */
export type Restart = Duration | false | undefined;

const DEFAULT_DELAY_MICROS = 1_000_000;

/** The restart delay in microseconds; null for no restart. */
export function restartDelay(restart: Restart): Micros | null {
  if (restart === undefined) return DEFAULT_DELAY_MICROS;
  if (restart === false) return null;
  const micros = parseDurationMicros(restart);
  if (micros !== null) return micros;
  throw new TypeError(`restart: '${restart}' is not a restart delay, such as '1s'`);
}
