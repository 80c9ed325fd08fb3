import type { Micros } from '../../sim/index.ts';
import { microsOf } from './duration.ts';
import type { Duration } from './duration.ts';

/** When a program that has ended starts again; false: never. Undefined: nothing is said. */
export type Restart = Duration | false | undefined;

const USUAL_MICROS = 1_000_000;

/** After how long a program starts again; null: it does not. */
export function restartDelay(restart: Restart): Micros | null {
  if (restart === undefined) return USUAL_MICROS;
  if (restart === false) return null;
  const micros = microsOf(restart);
  if (micros !== null) return micros;
  throw new TypeError(`restart: '${restart}' is not a restart delay, such as '1s'`);
}
