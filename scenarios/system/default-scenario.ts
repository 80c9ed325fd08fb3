import { BUILT_IN, MINUTE, formatDuration } from '../../sim/index.ts';
import type { Micros, ScenarioChoices } from '../../sim/index.ts';

/** The scenario that runs when none is named. */
export const DEFAULT_SCENARIO = 'chaos';

/** The scenario that stands for the default under a user's own properties, which may assume a single cluster. */
export const ONE_CLUSTER_SCENARIO = 'episodes';

/**
 * The name of the scenario that runs instead of the default one if the command's options rule that out, for
 * example with too many nodes. It supports any options.
 */
export const FALLBACK_SCENARIO = 'swarm';

/** The minimum duration of the default scenario, in which nearly every seed completes its episodes. */
const MIN_DURATION: Micros = MINUTE;

/**
 * The cluster sizes that the default scenario supports. The cost of a run grows with the square of the size.
 */
const NODES = { min: 2, max: 25 };

/**
 * Returns the reason why the default scenario cannot run with these options, as a clause, or null if it can.
 * `exercised` lists the ids of the properties that its runs exercise.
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
