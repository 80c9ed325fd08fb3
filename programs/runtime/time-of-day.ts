import type { Micros } from '../../sim/index.ts';
import { START_OF_RUN } from '../../sim/format/text/run-times.ts';

/** What `Date.now()` shows on a node: to be compared with times that the state of its program holds. */
export function timeOfDay(world: { clock(node: string): Micros }, node: string): number {
  return Math.floor(START_OF_RUN + world.clock(node) / 1000);
}
