import type { NeededLoss, NeededSteps, SubsystemStates, Witness } from '../../reports/index.ts';
import type { TraceEvent } from '../../sim/index.ts';

/** The analysis of a violation, obtained by repeating its run. */
export interface FailureAnalysis {
  /**
   * The events that brought the nodes into the states that the violation describes, including the last event.
   */
  readonly witnesses: readonly Witness[];
  /** For a shrunk run, all steps that the violation depends on. Null if they are not known. */
  readonly steps: NeededSteps | null;
  /** For a shrunk run, the randomly lost messages that the violation depends on. */
  readonly losses: readonly NeededLoss[];
  /** The event that came too late to prevent the violation, or null if none is known. */
  readonly next: TraceEvent | null;
  /**
   * The subsystem that the property reads, with its state over the run. Absent or null if the property reads
   * the whole system.
   */
  readonly states?: SubsystemStates | null;
  /** The stacks that programs have recorded for their steps, by the number of the event. Default: none. */
  readonly stacks?: ReadonlyMap<number, readonly string[]>;
}
