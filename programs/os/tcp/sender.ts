import type { Micros } from '../../../sim/index.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { RetransmissionTimeout } from './retransmission-timeout.ts';
import { ROOM } from './receiver.ts';

/** The part of a connection that the sender uses. */
export interface Path {
  readonly now: Micros;
  /** Whether the connection is over loopback, where writes are not split at random. */
  readonly isLocal: boolean;
  after(delay: Micros, callback: () => void): Timer;
  /** A whole number from 0 to `most`, drawn from the seed. */
  random(most: number): number;
  sendData(at: number, data: string): void;
  sendEnd(at: number): void;
  /** There is room to write again. */
  drained(): void;
  /** Called when the retransmissions are exhausted. */
  gaveUp(): void;
}

/** A segment of outgoing data. `at`: its sequence number. */
interface Part {
  readonly at: number;
  data: string;
  sentAt: Micros | null;
  resent: boolean;
}

/** The sequence number after a part. */
const endOf = (part: Part | undefined): number =>
  part === undefined ? Infinity : part.at + part.data.length;

/** Max segment size between machines. On loopback, a program reads all available data at once. */
const MAX_BYTES = 16_384;
/** One write in this many is split in two. */
const CUT = 16;
/** Retransmission timeouts after which a connection fails, as on Linux. */
const MAX_TRIES = 15;
/** Cap of the backoff for zero-window probes. */
const MAX_PROBE_TRIES = 8;

/** The sending side of a connection: retransmits data until the peer acknowledges it. */
export class Sender {
  /** Whether the peer has acknowledged the FIN. */
  isOver = false;
  private readonly way: Path;
  private readonly rto = new RetransmissionTimeout();
  /** The unacknowledged parts, sent or not, in order. */
  private readonly parts: Part[] = [];
  private written = 0;
  private sent = 0;
  private acknowledged = 0;
  /** The peer's receive window, in bytes. */
  private room = ROOM;
  private isEnding = false;
  private endIsSent = false;
  /** Timeouts since the peer last acknowledged new data. */
  private tries = 0;
  private timer: Timer | null = null;
  /**
   * The recovery point after a timeout: until it is acknowledged, each partial ACK triggers a retransmission at once.
   */
  private repairedAt = 0;
  /** The peer has a zero window, and has not accepted the last data sent. */
  private isBlocked = false;

  constructor(way: Path) {
    this.way = way;
  }

  /** Returns whether there is room for more; otherwise {@link Path.drained} is called later. */
  write(data: Buffer | string): boolean {
    let text = typeof data === 'string' ? data : data.toString('latin1');
    const last = this.parts.at(-1);
    if (last !== undefined && last.at >= this.sent) {
      // Data that has to wait is coalesced into one segment.
      const more = text.slice(0, this.most - last.data.length);
      last.data += more;
      this.written += more.length;
      text = text.slice(more.length);
    }
    while (text.length > 0) {
      const most = Math.min(text.length, this.most);
      // Programs that treat a chunk as a whole message are wrong, and rarely notice on a fast network.
      const isCut = !this.way.isLocal && most > 1 && this.way.random(CUT - 1) === 0;
      const length = isCut ? 1 + this.way.random(most - 2) : most;
      this.parts.push({ at: this.written, data: text.slice(0, length), sentAt: null, resent: false });
      this.written += length;
      text = text.slice(length);
    }
    return this.hasRoom;
  }

  end(): void {
    this.isEnding = true;
  }

  /**
   * Sends as much as the peer's window allows. After an unanswered probe, no new data is sent until the peer
   * responds, as on Linux.
   */
  transmit(): void {
    if (this.tries > 1 && this.isWaiting) return;
    const wereSeveral = this.areSeveral;
    const limit = this.acknowledged + this.room;
    for (const part of this.parts) {
      if (part.at < this.sent) continue;
      // The first part is always sent, as a window probe.
      if (part.at + part.data.length > limit && part.at > this.acknowledged) break;
      this.sent = part.at + part.data.length;
      part.sentAt = this.way.now;
      this.way.sendData(part.at, part.data);
    }
    if (this.isEnding && !this.endIsSent && this.sent === this.written) {
      this.endIsSent = true;
      this.way.sendEnd(this.written);
    }
    if (this.timer === null || (this.tries === 0 && this.areSeveral !== wereSeveral)) this.restart();
  }

  /** Handles an ACK. `received` counts one extra byte for the FIN. */
  acknowledge(received: number, room: number): void {
    this.room = room;
    if (received > this.written && this.endIsSent) this.isOver = true;
    const bytes = Math.min(received, this.written);
    if (bytes > this.acknowledged) this.progress(bytes);
    else if (this.isOver) this.stop();
    else if (this.sent > bytes && (room === 0 || this.isBlocked)) this.probed();
    this.transmit();
  }

  /** Handles the response to a zero-window probe: the peer is alive, however long its program does not read. */
  private probed(): void {
    this.isBlocked = this.room === 0;
    this.tries = this.isBlocked ? Math.min(this.tries, MAX_PROBE_TRIES) : 0;
    if (this.isBlocked) return;
    this.resend();
    this.restart();
  }

  /** Unacknowledged bytes. */
  get queued(): number {
    return this.written - this.acknowledged;
  }

  /** Whether it waits for a retransmission, after several that were lost. */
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
  restart(): void {
    this.stop();
    if (!this.isWaiting) return;
    this.timer = this.way.after(this.rto.waitAfter(this.tries, this.areSeveral), () => {
      this.timer = null;
      this.tries += 1;
      if (this.tries > MAX_TRIES) {
        this.way.gaveUp();
        return;
      }
      this.repairedAt = this.sent;
      this.resend();
      this.restart();
    });
  }

  private get most(): number {
    return this.way.isLocal ? ROOM : MAX_BYTES;
  }

  private get hasRoom(): boolean {
    return this.queued < ROOM;
  }

  private get isWaiting(): boolean {
    return this.sent > this.acknowledged || (this.endIsSent && !this.isOver);
  }

  /** Whether several segments are in flight. */
  private get areSeveral(): boolean {
    const second = this.parts[1];
    return second !== undefined && second.at < this.sent;
  }

  private progress(bytes: number): void {
    const hadRoom = this.hasRoom;
    let last: Part | undefined;
    while (endOf(this.parts[0]) <= bytes) last = this.parts.shift();
    // Retransmitted data gives no RTT sample (Karn's algorithm).
    if (last !== undefined && last.sentAt !== null && !last.resent) this.measure(this.way.now - last.sentAt);
    this.acknowledged = bytes;
    this.tries = 0;
    this.isBlocked = false;
    if (bytes < this.repairedAt) this.resend();
    this.restart();
    if (!hadRoom && this.hasRoom) this.way.drained();
  }

  /** Retransmits the oldest unacknowledged data, up to one segment. */
  private resend(): void {
    const first = this.parts[0];
    if (first === undefined || first.at >= this.sent) {
      if (this.endIsSent && !this.isOver) this.way.sendEnd(this.written);
      return;
    }
    let data = '';
    for (const part of this.parts) {
      if (part.at >= this.sent || (data !== '' && data.length + part.data.length > this.most)) break;
      part.resent = true;
      data += part.data;
    }
    this.way.sendData(first.at, data);
  }
}
