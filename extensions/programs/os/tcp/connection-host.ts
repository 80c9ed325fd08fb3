import type { Micros, NodeIndex } from '../../../../sim/index.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import type { Connection } from './connection.ts';
import type { Segment } from './segment.ts';

/** The machine's services that a connection uses. */
export interface ConnectionHost {
  readonly now: Micros;
  /** The time for which acknowledgements to other machines may be delayed. Undefined if they never are. */
  readonly ackDelay?: Micros | undefined;
  after(delay: Micros, callback: () => void): Timer;
  send(to: NodeIndex, segment: Segment): void;
  /** A whole number from 0 to `max`, drawn from the seed. */
  random(max: number): number;
  /** Whether a node is this one, so that the connection is over loopback. */
  isOwn(node: NodeIndex): boolean;
  /**
   * Returns whether a node is not in the ARP cache, and has no power to respond to ARP. Absent if that is unknown.
   */
  isUnresolved?(node: NodeIndex): boolean;
  /** Schedules {@link Connection.settle} for the end of the step. */
  settleLater(connection: Connection): void;
  /** Drops a broken connection: later segments for it are handled as for an unknown one. */
  forget(connection: Connection): void;
  /** Whether a node's process has the mark {@link WholeWrites}. */
  needsWholeWrites?(node: NodeIndex): boolean;
}

/** Marks the process of a server to which no write is split at random. */
export interface WholeWrites {
  readonly needsWholeWrites?: true;
}
