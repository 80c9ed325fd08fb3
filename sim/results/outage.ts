import type { Micros } from '../clock/micros.ts';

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
