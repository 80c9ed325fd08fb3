import type { Micros } from '../../sim/index.ts';

/** The goroutines of a run's Go programs at one time. */
export interface GoroutineSnapshot {
  /** The time that was asked for, or the end of the run if that is earlier. */
  readonly at: Micros;
  /** The Go programs that have started and have power, each with the stacks of its goroutines. */
  readonly programs: readonly { readonly node: string; readonly lines: readonly string[] }[];
}
