import type { Micros } from '../../../sim/index.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { RetransmissionTimeout } from './retransmission-timeout.ts';
import { ROOM } from './receiver.ts';

/** What sending needs of its connection. */
export interface Path {
  readonly now: Micros;
  /** Whether the other end is on the same machine, where nothing is cut. */
  readonly isLocal: boolean;
  after(delay: Micros, callback: () => void): Timer;
  /** A whole number from 0 to `most`, drawn from the seed. */
  random(most: number): number;
  sendData(at: number, data: string): void;
  sendEnd(at: number): void;
  /** There is room to write again. */
  drained(): void;
  /** The other end has been silent for too long. */
  gaveUp(): void;
}

/** A part of what is sent. `at`: how many bytes go before it. */
interface Part {
  readonly at: number;
  data: string;
  sentAt: Micros | null;
  resent: boolean;
}

/** How many bytes go before what follows a part. */
const endOf = (part: Part | undefined): number =>
  part === undefined ? Infinity : part.at + part.data.length;

/** Most bytes in one segment between machines. Within one, a program reads as much at once as there is. */
const MAX_BYTES = 16_384;
/** One write in so many is cut in two. */
const CUT = 16;
/** So many waits pass without an answer before a connection is given up, as on Linux. */
const MAX_TRIES = 15;
/** Waits grow no further while the other end answers that it takes nothing. */
const MAX_PROBE_TRIES = 8;

/** What goes out on a connection: sent again until the other end has acknowledged it. */
export class Sender {
  /** The other end knows that all has been said. */
  isOver = false;
  private readonly way: Path;
  private readonly rto = new RetransmissionTimeout();
  /** What is not acknowledged yet, sent or not, in order. */
  private readonly parts: Part[] = [];
  private written = 0;
  private sent = 0;
  private acknowledged = 0;
  /** How many bytes the other end has room for beyond those that it has acknowledged. */
  private room = ROOM;
  private isEnding = false;
  private endIsSent = false;
  /** So many waits have passed since the other end has last acknowledged anything new. */
  private tries = 0;
  private timer: Timer | null = null;
  /** After a wait: until so many bytes are acknowledged, what is missing is sent again without another wait. */
  private repairedAt = 0;
  /** The other end has taken nothing of what was sent last, for lack of room. */
  private isBlocked = false;

  constructor(way: Path) {
    this.way = way;
  }

  /** Returns whether there is room for more; otherwise {@link Path.drained} is called later. */
  write(data: Buffer | string): boolean {
    let text = typeof data === 'string' ? data : data.toString('latin1');
    const last = this.parts.at(-1);
    if (last !== undefined && last.at >= this.sent) {
      // What has to wait travels together.
      const more = text.slice(0, this.most - last.data.length);
      last.data += more;
      this.written += more.length;
      text = text.slice(more.length);
    }
    while (text.length > 0) {
      const most = Math.min(text.length, this.most);
      // Programs that take a chunk for a whole message are wrong, and rarely notice it on a quick network.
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

  /** Sends what the other end has room for. When it has not answered a probe, nothing new goes out until it does, as on Linux. */
  transmit(): void {
    if (this.tries > 1 && this.isWaiting) return;
    const wereSeveral = this.areSeveral;
    const limit = this.acknowledged + this.room;
    for (const part of this.parts) {
      if (part.at < this.sent) continue;
      // The first part always goes: the answer says whether there is room again.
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

  /** The other end has received so many bytes, and one more if it knows of the end. */
  acknowledge(received: number, room: number): void {
    this.room = room;
    if (received > this.written && this.endIsSent) this.isOver = true;
    const bytes = Math.min(received, this.written);
    if (bytes > this.acknowledged) this.progress(bytes);
    else if (this.isOver) this.stop();
    else if (this.sent > bytes && (room === 0 || this.isBlocked)) this.probed();
    this.transmit();
  }

  /** The other end is there, however long its program does not read. */
  private probed(): void {
    this.isBlocked = this.room === 0;
    this.tries = this.isBlocked ? Math.min(this.tries, MAX_PROBE_TRIES) : 0;
    if (this.isBlocked) return;
    this.resend();
    this.restart();
  }

  /** So many bytes the other end has not acknowledged. */
  get queued(): number {
    return this.written - this.acknowledged;
  }

  /** Whether it waits for a retransmission, after several that were lost. */
  get isBackingOff(): boolean {
    return this.tries > 1 && this.timer !== null && !this.isBlocked;
  }

  /** How long the other end has taken to answer. */
  measure(roundTrip: Micros): void {
    this.rto.measure(roundTrip);
  }

  stop(): void {
    if (this.timer !== null) this.timer.callback = null;
    this.timer = null;
  }

  /** Waits for an answer from now on, if there is anything to wait for. */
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

  /** Whether several segments are under way. */
  private get areSeveral(): boolean {
    const second = this.parts[1];
    return second !== undefined && second.at < this.sent;
  }

  private progress(bytes: number): void {
    const hadRoom = this.hasRoom;
    let last: Part | undefined;
    while (endOf(this.parts[0]) <= bytes) last = this.parts.shift();
    // Of what was sent twice, nobody knows which one was answered.
    if (last !== undefined && last.sentAt !== null && !last.resent) this.measure(this.way.now - last.sentAt);
    this.acknowledged = bytes;
    this.tries = 0;
    this.isBlocked = false;
    if (bytes < this.repairedAt) this.resend();
    this.restart();
    if (!hadRoom && this.hasRoom) this.way.drained();
  }

  /** Sends again the first of what the other end has not acknowledged: as much as one segment holds. */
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
