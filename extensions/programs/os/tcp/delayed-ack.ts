import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { FRAME_BYTES } from './segment.ts';

/** The time for which Linux delays an acknowledgement on a fast network. */
export const LINUX_ACK_DELAY = 40 * MILLISECOND;

/** The part of a connection that delayed acknowledgements use. */
interface AcknowledgingConnection {
  readonly now: Micros;
  after(delay: Micros, callback: () => void): Timer;
  sendAck(): void;
}

/**
 * Holds an acknowledgement back so that the response can carry it, as Linux does once a connection has responded
 * quickly. If the machine loses power meanwhile, the peer retransmits its request and gets a RST. After an
 * acknowledgement, the peer would wait forever instead.
 */
export class DelayedAck {
  private readonly connection: AcknowledgingConnection;
  private readonly delay: Micros;
  /** Whether this end is expected to respond within the delay. Linux calls this the ping-pong mode. */
  private isInteractive = false;
  private receivedAt = -Infinity;
  private unacknowledgedBytes = 0;
  private timer: Timer | null = null;

  constructor(connection: AcknowledgingConnection, delay: Micros) {
    this.connection = connection;
    this.delay = delay;
  }

  /**
   * Records incoming data, and returns whether its acknowledgement is delayed. Data that is not in order is a sign of
   * a loss, of which the peer must learn at once.
   */
  onData(bytes: number, isInOrder: boolean): boolean {
    this.receivedAt = this.connection.now;
    this.unacknowledgedBytes += bytes;
    if (!this.isInteractive || !isInOrder || this.unacknowledgedBytes > FRAME_BYTES) return false;
    this.timer ??= this.connection.after(this.delay, () => {
      this.isInteractive = false;
      this.connection.sendAck();
    });
    return true;
  }

  onDataSent(): void {
    this.isInteractive ||= this.connection.now - this.receivedAt < this.delay;
  }

  /** Drops the pending acknowledgement, because a segment has carried it or the connection has ended. */
  clear(): void {
    if (this.timer !== null) this.timer.callback = null;
    this.timer = null;
    this.unacknowledgedBytes = 0;
  }
}
