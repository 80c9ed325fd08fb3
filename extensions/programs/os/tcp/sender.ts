import { noteCredentials } from '../../../../platform/secrets/secrets.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { RetransmissionTimeout } from './retransmission-timeout.ts';
import { WINDOW_BYTES } from './receiver.ts';
import { FRAME_BYTES } from './segment.ts';

const REQUEST_LINE = /^[A-Z]{3,7} \//;
/** A body must be whole to be parsed, which is worth its cost only if it may have a password. */
const PASSWORD = /pass(?:word|wd|phrase)|pwd/i;

/** The part of a connection that the sender uses. */
export interface SenderConnection {
  readonly now: Micros;
  /** Whether the connection is over loopback, where writes are not split at random. */
  readonly isLocal: boolean;
  /** Whether the peer is a real server that rejects a message if a small write arrives in two parts. */
  readonly needsWholeWrites?: boolean;
  after(delay: Micros, callback: () => void): Timer;
  /** A whole number from 0 to `max`, drawn from the seed. */
  random(max: number): number;
  sendData(at: number, data: string, isPartOfFrame?: boolean): void;
  sendFin(at: number): void;
  /** Called when there is room to write again. */
  drained(): void;
  /** Called when the retransmissions are exhausted. */
  onRetriesExhausted(): void;
}

/** A segment of outgoing data, which starts at the sequence number `at`. */
interface OutgoingSegment {
  readonly at: number;
  data: string;
  /** The time of the first transmission; null before it. */
  sentAt: Micros | null;
  resent: boolean;
  /** Whether a real network would carry this segment and the next in one frame. */
  readonly isPartOfFrame: boolean;
}

/** Returns the sequence number that follows the last byte of a segment. */
const endOf = (part: OutgoingSegment | undefined): number =>
  part === undefined ? Infinity : part.at + part.data.length;

/** Max segment size between machines. On loopback, a program reads all available data at once. */
const MAX_SEGMENT_BYTES = 16_384;
/** On average, one write in this many is split into two segments. */
const SPLIT_ONE_IN = 16;
/**
 * A connection fails at the first timeout this long after its first retransmission. Linux computes that time from
 * `tcp_retries2`, as 16 timeouts that begin at 200 ms, whatever the round trip is.
 */
const MAX_RETRANSMISSION_TIME: Micros = 924_600_000;
/**
 * The maximum number of timeouts that count towards the exponential backoff while the peer's receive window
 * is zero.
 */
const MAX_PROBE_TRIES = 8;

/**
 * The sending side of a connection: retransmits data until the peer acknowledges it.
 *
 * `write` and `end` only queue. The connection calls `transmit` to send, and so does `acknowledge`.
 */
export class Sender {
  /** Whether the peer has acknowledged the FIN. */
  isOver = false;
  /** Whether a FIN follows the written data. */
  isEnding = false;
  private readonly path: SenderConnection;
  private readonly rto = new RetransmissionTimeout();
  /**
   * The segments that the peer has not acknowledged, whether or not they have been sent, in sequence order.
   */
  private readonly parts: OutgoingSegment[] = [];
  /**
   * Byte offsets from 0, without the FIN: `acknowledged <= sent <= written`. None ever decreases, not even
   * for a retransmission. A part has been sent if its `at` is below `sent`.
   */
  private written = 0;
  private sent = 0;
  private acknowledged = 0;
  /** The peer's receive window, in bytes. */
  private peerWindow = WINDOW_BYTES;
  private isFinSent = false;
  /** Timeouts since the peer last acknowledged new data. `onProbeAck` caps or resets it. */
  private tries = 0;
  /** The time of the first timeout since the peer last responded; null before it. */
  private retransmittingSince: Micros | null = null;
  /** The retransmission timer, or null. A program's exit discards it, so `Connection.orphan` restarts it. */
  private timer: Timer | null = null;
  /**
   * The sequence number up to which data had been sent at the last retransmission timeout. Until all of that
   * is acknowledged, each partial ACK triggers a retransmission at once.
   */
  private recoveryPoint = 0;
  /** Whether the peer has a zero window, and has not accepted the last data that was sent. */
  private isBlocked = false;
  /** Whether it has sent the head of an HTTP request, after which any write may be a body. */
  private sendsRequests = false;

  constructor(path: SenderConnection) {
    this.path = path;
  }

  /**
   * Queues data for sending. Returns whether there is room for more; if not, {@link SenderConnection.drained}
   * is called later.
   */
  write(data: Buffer | string): boolean {
    let text = typeof data === 'string' ? data : data.toString('latin1');
    // A campaign reports runs that it has not traced.
    this.sendsRequests ||= REQUEST_LINE.test(text);
    if (this.sendsRequests || text.startsWith('{"'))
      noteCredentials(text.slice(0, PASSWORD.test(text) ? WINDOW_BYTES : FRAME_BYTES), this.sendsRequests);
    const last = this.parts.at(-1);
    if (last !== undefined && last.at >= this.sent) {
      // Data that has to wait is coalesced into one segment.
      const more = text.slice(0, this.maxSegmentBytes - last.data.length);
      last.data += more;
      this.written += more.length;
      text = text.slice(more.length);
    }
    while (text.length > 0) {
      const maxLength = Math.min(text.length, this.maxSegmentBytes);
      // Programs that treat a chunk as a whole message are wrong, and rarely notice on a fast network.
      const isSplit =
        !this.path.isLocal &&
        maxLength > 1 &&
        this.path.random(SPLIT_ONE_IN - 1) === 0 &&
        this.path.needsWholeWrites !== true;
      const length = isSplit ? 1 + this.path.random(maxLength - 2) : maxLength;
      const isPartOfFrame = isSplit && maxLength <= FRAME_BYTES;
      this.parts.push({
        at: this.written,
        data: text.slice(0, length),
        sentAt: null,
        resent: false,
        isPartOfFrame,
      });
      this.written += length;
      text = text.slice(length);
    }
    return this.hasRoom;
  }

  end(): void {
    this.isEnding = true;
  }

  /**
   * Sends as much as the peer's window allows. After an unacknowledged probe, no new data is sent until the
   * peer responds, as on Linux.
   */
  transmit(): void {
    if (this.tries > 1 && this.hasUnacknowledged) return;
    const hadSeveralInFlight = this.hasSeveralInFlight;
    const limit = this.acknowledged + this.peerWindow;
    for (const part of this.parts) {
      if (part.at < this.sent) continue;
      // The first part is always sent, as a window probe.
      if (part.at + part.data.length > limit && part.at > this.acknowledged) break;
      this.sent = part.at + part.data.length;
      part.sentAt = this.path.now;
      this.path.sendData(part.at, part.data, part.isPartOfFrame);
    }
    if (this.isEnding && !this.isFinSent && this.sent === this.written) {
      this.isFinSent = true;
      this.path.sendFin(this.written);
    }
    if (this.timer === null || (this.tries === 0 && this.hasSeveralInFlight !== hadSeveralInFlight))
      this.restartTimer();
  }

  /** Whether an acknowledgement number covers data that has not been acknowledged yet. */
  isNews(received: number): boolean {
    return Math.min(received, this.written) > this.acknowledged;
  }

  /** Handles an ACK. `received` counts one extra byte for the FIN. */
  acknowledge(received: number, room: number): void {
    this.peerWindow = room;
    if (received > this.written && this.isFinSent) this.isOver = true;
    const bytes = Math.min(received, this.written);
    if (bytes > this.acknowledged) this.progress(bytes);
    else if (this.isOver) this.stop();
    else if (this.sent > bytes && (room === 0 || this.isBlocked)) this.onProbeAck();
    this.transmit();
  }

  /** Handles the response to a zero-window probe: the peer is alive, however long its program does not read. */
  private onProbeAck(): void {
    this.isBlocked = this.peerWindow === 0;
    this.tries = this.isBlocked ? Math.min(this.tries, MAX_PROBE_TRIES) : 0;
    this.retransmittingSince = null;
    if (this.isBlocked) return;
    this.retransmit();
    this.restartTimer();
  }

  /** Unacknowledged bytes. */
  get queued(): number {
    return this.written - this.acknowledged;
  }

  /** Whether the sender is waiting to retransmit after several consecutive timeouts. */
  get isBackingOff(): boolean {
    return this.tries > 1 && this.timer !== null && !this.isBlocked;
  }

  /** Adds a round-trip time sample. */
  measure(roundTrip: Micros): void {
    this.rto.measure(roundTrip);
  }

  stop(): void {
    if (this.timer !== null) this.timer.callback = null;
    this.timer = null;
  }

  /** Restarts the retransmission timer, if anything is unacknowledged. */
  restartTimer(): void {
    this.stop();
    if (!this.hasUnacknowledged) return;
    this.timer = this.path.after(this.rto.timeoutAfter(this.tries, this.hasSeveralInFlight), () => {
      this.timer = null;
      this.tries += 1;
      this.retransmittingSince ??= this.path.now;
      if (this.path.now - this.retransmittingSince >= MAX_RETRANSMISSION_TIME) {
        this.path.onRetriesExhausted();
        return;
      }
      this.recoveryPoint = this.sent;
      this.retransmit();
      this.restartTimer();
    });
  }

  private get maxSegmentBytes(): number {
    return this.path.isLocal ? WINDOW_BYTES : MAX_SEGMENT_BYTES;
  }

  private get hasRoom(): boolean {
    return this.queued < WINDOW_BYTES;
  }

  private get hasUnacknowledged(): boolean {
    return this.sent > this.acknowledged || (this.isFinSent && !this.isOver);
  }

  /** Whether several segments are in flight. */
  private get hasSeveralInFlight(): boolean {
    const second = this.parts[1];
    return second !== undefined && second.at < this.sent;
  }

  private progress(bytes: number): void {
    const hadRoom = this.hasRoom;
    let last: OutgoingSegment | undefined;
    while (endOf(this.parts[0]) <= bytes) last = this.parts.shift();
    // Retransmitted data gives no RTT sample (Karn's algorithm).
    if (last !== undefined && last.sentAt !== null && !last.resent) this.measure(this.path.now - last.sentAt);
    this.acknowledged = bytes;
    this.tries = 0;
    this.retransmittingSince = null;
    this.isBlocked = false;
    if (bytes < this.recoveryPoint) this.retransmit();
    this.restartTimer();
    if (!hadRoom && this.hasRoom) this.path.drained();
  }

  /** Retransmits the oldest unacknowledged data, up to one segment. */
  private retransmit(): void {
    const first = this.parts[0];
    if (first === undefined || first.at >= this.sent) {
      if (this.isFinSent && !this.isOver) this.path.sendFin(this.written);
      return;
    }
    let data = '';
    for (const part of this.parts) {
      if (part.at >= this.sent || (data !== '' && data.length + part.data.length > this.maxSegmentBytes))
        break;
      part.resent = true;
      data += part.data;
    }
    this.path.sendData(first.at, data);
  }
}
