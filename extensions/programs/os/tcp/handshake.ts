import { SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import type { ConnectionHost } from './connection-host.ts';
import type { ConnectionEnd } from './connection.ts';
import type { FailureCode } from './transport.ts';

/** The initial timeout of a SYN or SYN-ACK. It and the counts below have the values of Linux. */
const INITIAL_SYN_TIMEOUT = SECOND;
/** The number of SYN retransmissions before the timeout begins to double, as in `tcp_syn_linear_timeouts`. */
const LINEAR_SYN_TIMEOUTS = 4;
/** The first SYN, the linear retransmissions, and the six of `tcp_syn_retries`. */
const MAX_SYN_ATTEMPTS = 1 + LINEAR_SYN_TIMEOUTS + 6;
/** The time after which ARP gives a machine up. */
const ARP_TIMEOUT = 3 * SECOND;
/** The number of SYN-ACK retransmissions, as in Linux's `tcp_synack_retries`. */
const SYN_ACK_RETRIES = 5;

/**
 * One end's part in the three-way handshake: it retransmits the SYN or SYN-ACK until `stop` is called, and
 * measures the connection's first round-trip time (RTT).
 */
export class Handshake {
  private readonly link: ConnectionHost;
  private readonly end: ConnectionEnd;
  private timer: Timer | null = null;
  /** Whether the SYN or SYN-ACK has timed out, and waits for its next retransmission. */
  isBackingOff = false;
  /** When the SYN or SYN-ACK was sent; null after `discardRtt`. */
  private sentAt: Micros | null;

  constructor(link: ConnectionHost, end: ConnectionEnd) {
    this.link = link;
    this.end = end;
    this.sentAt = link.now;
  }

  /** The time since the SYN or SYN-ACK was sent, or null if it is no valid RTT sample. */
  get rtt(): Micros | null {
    return this.sentAt === null ? null : this.link.now - this.sentAt;
  }

  /** Sends the client's SYN, and again on timeout. `offFor` is the time for which ARP has had no response. */
  sendSyn(fail: (code: FailureCode) => void, attempt = 1, offFor: Micros = 0): void {
    this.isBackingOff = attempt > 1;
    if (attempt > 1) this.discardRtt();
    const { id: connection, peer, port, sender, address } = this.end;
    this.link.send(peer, { kind: 'syn', connection, port, sender, ...(address && { address }) });
    const timeout = INITIAL_SYN_TIMEOUT * 2 ** Math.max(0, attempt - 1 - LINEAR_SYN_TIMEOUTS);
    this.timer = this.link.after(timeout, () => {
      const isOff = this.link.isUnresolved?.(peer) === true;
      // A machine that is first found off after a long timeout may only just have gone down.
      const unresolved = !isOff ? 0 : offFor === 0 ? INITIAL_SYN_TIMEOUT : offFor + timeout;
      if (unresolved >= ARP_TIMEOUT) fail('EHOSTUNREACH');
      else if (attempt === MAX_SYN_ATTEMPTS) fail('ETIMEDOUT');
      else this.sendSyn(fail, attempt + 1, unresolved);
    });
  }

  /**
   * Retransmits the SYN-ACK until the client's acknowledgement arrives. A client that waits for a greeting
   * sends nothing else, so it would hang if that acknowledgement were lost.
   */
  retransmitSynAck(giveUp: () => void, retries = 0): void {
    this.timer = this.link.after(INITIAL_SYN_TIMEOUT * 2 ** retries, () => {
      if (retries === SYN_ACK_RETRIES) return giveUp();
      this.isBackingOff = true;
      this.discardRtt();
      this.link.send(this.end.peer, { kind: 'syn-ack', connection: this.end.id, to: 'client' });
      this.retransmitSynAck(giveUp, retries + 1);
    });
  }

  /** Discards the RTT sample, which is ambiguous after a retransmission (Karn's algorithm). */
  discardRtt(): void {
    this.sentAt = null;
  }

  stop(): void {
    this.isBackingOff = false;
    if (this.timer !== null) this.timer.callback = null;
  }
}
