import { SECOND } from '../../sim/index.ts';
import type { Micros, Streams } from '../../sim/index.ts';
import type { AcceptanceStep } from '../file/scenario-keywords.ts';
import type { Scenario } from '../file/scenario.ts';

/** The share of the drawn routines in which a minority stays down, if the membership allows it. */
const MINORITY_DOWN = 0.3;

/** The share of the drawn routines with a demotion and a promotion. */
const CHANGE_SUFFRAGE = 0.25;

/** The recovery with which a run ends in place of its acceptance phase. */
export const QUIET_END: Micros = 20 * SECOND;

/** Returns the steps of a run's acceptance phase, or undefined if it has none. */
export function generateRoutine(
  { acceptance }: Scenario,
  streams: Streams,
): readonly AcceptanceStep[] | undefined {
  if (acceptance !== 'drawn') return acceptance;
  const stream = streams.stream('draw/acceptance');
  const steps: AcceptanceStep[] = ['serve', 'transfer', 'join', 'remove', 'crashLeader'];
  if (stream.chance(CHANGE_SUFFRAGE)) steps.push('changeSuffrage');
  const shuffled = stream.shuffle(steps);
  return stream.chance(MINORITY_DOWN) ? ['minorityDown', ...shuffled] : shuffled;
}

/** Returns a scenario that ends with a quiet period in place of its acceptance phase. */
export function withQuietEnd({ acceptance, ...scenario }: Scenario): Scenario {
  return acceptance === undefined ? scenario : { ...scenario, recovery: scenario.recovery ?? QUIET_END };
}
