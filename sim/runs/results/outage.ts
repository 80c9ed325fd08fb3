import type { Micros } from '../../primitives/clock/micros.ts';

/** A period in which clients sent requests and none was served. */
export interface Outage {
  readonly from: Micros;
  readonly length: Micros;
  /** The fault that preceded the outage. Absent if none was injected before the outage ended. */
  readonly fault?: OutageFault;
}

/** The fault before an outage. It need not be the cause, which `explain` finds. */
export interface OutageFault {
  /** The fault's key in a scenario file, followed by its nodes: `crash stock`. */
  readonly name: string;
  /** The time at which the fault was injected. */
  readonly at: Micros;
  /**
   * How long the outage continued after this fault had ended, while no other fault was active. It is 0 if a
   * fault was active throughout.
   */
  readonly outlastedBy: Micros;
}

/**
 * The time from the end of a fault to the next served request. Time in which no client wanted service is not counted. If an
 * outage follows that lasts to the end of the run, it is the time by which that outage has outlasted the fault.
 */
export interface Recovery {
  /** The fault's key in a scenario file, followed by its nodes: `crash stock`. */
  readonly fault: string;
  /** The time at which the fault was injected. */
  readonly at: Micros;
  /** The time at which it ended. */
  readonly from: Micros;
  readonly length: Micros;
  /** False if the next fault began, or the run ended, before a request was served for good. The length is then a lower bound. */
  readonly isComplete: boolean;
}
