import type { Micros } from '../../process/process.ts';

/** Last-contact record of a node id: which disk incarnation sent a message, and at what local time. */
export interface LastContact {
  /** The disk incarnation of the last message. */
  readonly disk: number;
  readonly at: Micros;
  /**
   * The incarnation of an earlier disk from which this node sent a message, or -1 if there is none. If there
   * were several, the one with which the node is a member is kept. `formerAt` is the local time of that
   * message.
   */
  readonly formerDisk: number;
  readonly formerAt: Micros;
}

/**
 * Resolution of last-contact times: a younger record is not updated, so that not every message changes the state.
 * Evictions wait this much longer.
 */
export const CONTACT_RESOLUTION: Micros = 1_000_000;
