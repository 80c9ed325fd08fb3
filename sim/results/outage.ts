import type { Micros } from '../clock/micros.ts';

/** A time in which clients asked and none was served. */
export interface Outage {
  readonly from: Micros;
  readonly length: Micros;
  /** Absent: no fault was injected before it ended. */
  readonly fault?: OutageFault;
}

/** The fault before an outage. It need not be the cause, which `explain` finds. */
export interface OutageFault {
  /** Its key in a scenario file, with its nodes: `crash stock`. */
  readonly name: string;
  /** When it was injected. */
  readonly at: Micros;
  /** How long the outage went on after this fault had ended, while no other was active. 0 if one was active throughout. */
  readonly outlastedBy: Micros;
}
