import type { NeededLoss, NeededSteps, SubsystemStates, Witness } from '../../reports/index.ts';
import type { TraceEvent } from '../../sim/index.ts';

/** What is found out about a violation by repeating its run. */
export interface Explained {
  /** The events that made the nodes what the violation says they are, the last one among them. */
  readonly witnesses: readonly Witness[];
  /** Of a shrunk run: the events of all steps that the violation needs. Null: they are not known. */
  readonly steps: NeededSteps | null;
  /** Of a shrunk run: the messages that had to be lost by chance. */
  readonly losses: readonly NeededLoss[];
  /** What has come too late to keep the violation away; null: nothing is known to. */
  readonly next: TraceEvent | null;
  /** The subsystem that the property reads, with its state over the run. Absent or null: it reads the whole system. */
  readonly states?: SubsystemStates | null;
}
