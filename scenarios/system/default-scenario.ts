import { BUILT_IN, MINUTE, formatDuration } from '../../sim/index.ts';
import type { Micros, ScenarioChoices } from '../../sim/index.ts';

/** The scenario that runs when none is named. */
export const DEFAULT_SCENARIO = 'chaos';

/** The mixture that runs under the default's name where options rule the default out: it takes any of them. */
export const FALLBACK_SCENARIO = 'swarm';

/** The episodes of the default need this long with its longest timeouts. */
const MIN_DURATION: Micros = MINUTE;

/** The cost of controllers grows with the square of their number. */
const NODES = { min: 2, max: 25 };

/**
 * Why the default scenario cannot test what the options ask for, as a clause; null if it can. `exercised`: ids of the
 * properties that its runs exercise.
 */
export function obstacleToDefault(
  { nodes, durationMicros, properties }: ScenarioChoices,
  exercised: readonly string[],
): string | null {
  if (nodes !== null && (nodes < NODES.min || nodes > NODES.max))
    return `the default needs --nodes from ${NODES.min} to ${NODES.max}`;
  if (durationMicros !== null && durationMicros < MIN_DURATION)
    return `the default needs a --duration of at least ${formatDuration(MIN_DURATION)}`;
  const other = properties?.find((id) => !exercised.includes(id) && !BUILT_IN.some((info) => info.id === id));
  return other === undefined ? null : `the default does not always exercise ${other}`;
}
