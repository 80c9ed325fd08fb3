import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { MicrosRange } from '../../primitives/plan/fault-plan.ts';

/** A timer of one member in a run without faults. */
export interface ObservedTimer {
  readonly name: string;
  /** The delay with which it was first set. */
  readonly delay: MicrosRange;
  /** Whether it was set again before it had fired, like a timer that detects failures. */
  readonly isTimeout: boolean;
}

/** A timer sets the pace only if it can expire this often in a run. */
const MIN_TIMEOUTS = 10;

/** Returns the shortest fault phase in which a timer can set the pace of rounds. */
export function durationNeededBy({ delay: [, max] }: ObservedTimer): Micros {
  return MIN_TIMEOUTS * max;
}

/** Returns the timers that can set the pace of rounds in a fault phase of this length. */
export function pacingTimers(timers: readonly ObservedTimer[], chaos: Micros): readonly ObservedTimer[] {
  return timers.filter((timer) => timer.delay[1] >= MILLISECOND && durationNeededBy(timer) <= chaos);
}
