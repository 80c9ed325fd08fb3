import type { Micros } from '../../../sim/index.ts';
import { START_OF_RUN } from '../../../sim/format/text/run-times.ts';

/** The value of `Date.now()` on a node, in milliseconds, for comparison with timestamps in its state. */
export function timeOfDay(world: { clock(node: string): Micros }, node: string): number {
  return Math.floor(START_OF_RUN + world.clock(node) / 1000);
}
