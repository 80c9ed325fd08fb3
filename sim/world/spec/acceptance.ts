import type { Micros } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { AcceptanceResult } from '../../checks/property/acceptance-result.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';

/** A sequence of actions and waits. Each `yield` lets a short virtual time pass, and `yield 'stop'` ends the phase. */
export type Routine<Result = void> = Generator<'stop' | undefined, Result, undefined>;

/** The actions of an acceptance phase. Each takes effect at the routine's next `yield`, as an ordinary event. */
export interface AcceptanceControls<T extends ProcessTypes> {
  readonly view: WorldView<T>;
  /** Sends a request as the plan would. The result returns its response, or undefined while there is none. */
  request(node: NodeIndex, body: T['Request']): () => T['Response'] | undefined;
  /** Returns the true time by which all messages of a kind that are now in flight have arrived. */
  arrivedBy(kind: string): Micros;
  fault(fault: Fault): void;
  /** Powers on a node that is down. That does not count as a fault. */
  start(node: NodeIndex): void;
  /** Passes a result to {@link Monitor.onAcceptance}. */
  report(result: AcceptanceResult): void;
}

/** The acceptance phase of one run. */
export interface AcceptancePhase<T extends ProcessTypes> {
  /** It starts at the end of the recovery, and the run lasts until it ends. */
  readonly routine: Routine;
  /** Whether the routine starts as soon as the faults end. Default: false. */
  readonly skipsRecovery?: boolean;
  /** Observes the run from its start, for the history that the routine needs. */
  readonly observer?: Monitor<T>;
}
