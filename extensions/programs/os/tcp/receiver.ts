/** The receive window: max bytes buffered for the reader. */
export const WINDOW_BYTES = 65_536;

/** Hard limit of unread bytes: data beyond the window is accepted up to this size. */
const MAX_UNREAD = 4 * 2 ** 20;

/** The most that one read returns, as in Node. */
const READ_BYTES = 65_536;

/** The consumer of a connection's data. */
export interface Reader {
  /** Returns false for backpressure; {@link Receiver.resume} is then called later. */
  received(data: Buffer): boolean;
  /** Like `received`, with a latin1 string instead of a buffer. */
  receivedText?(data: string): boolean;
  /** Called at EOF. */
  ended(): void;
}

/** The receiving side of a connection: reorders segments, and buffers data while the reader is paused. */
export class Receiver {
  /** Bytes received in order, read or not. Sequence numbers are byte offsets from 0, and data is latin1. */
  nextSequence = 0;
  /** Whether EOF has been delivered to the reader. */
  hasEnded = false;
  /** Set by the connection. While it is null, data is buffered in `unread`. */
  reader: Reader | null = null;
  /** The length of the peer's whole stream; null until its FIN arrives, which may overtake data. */
  private finSequence: number | null = null;
  /** Out-of-order segments by sequence number; null until the first. */
  private outOfOrder: Map<number, string> | null = null;
  /** In-order data that the reader has not got yet. */
  private unread = '';
  /** False after `pause` or the reader's backpressure, until `resume`. */
  private isFlowing = true;
  /** True from `pause` until `resume`. Unlike backpressure, it holds back EOF even if no data is unread. */
  private isPaused = false;
  /** Whether a fault keeps all data from the reader, whatever the reader does. */
  private isHeldBack = false;

  /** The free receive window, in bytes. */
  get window(): number {
    return Math.max(0, WINDOW_BYTES - this.unread.length);
  }

  get hasUnread(): boolean {
    return this.unread.length > 0;
  }

  /** Whether data at this sequence number is the next, and nothing has overtaken it. */
  isInOrder(sequence: number): boolean {
    const isOvertaken = this.finSequence !== null || (this.outOfOrder !== null && this.outOfOrder.size > 0);
    return sequence === this.nextSequence && !isOvertaken;
  }

  accept(sequence: number, data: string): void {
    if (this.unread.length >= MAX_UNREAD) return;
    if (sequence > this.nextSequence) {
      // A retransmission may be longer than the original segment.
      this.outOfOrder ??= new Map();
      if (data.length > (this.outOfOrder.get(sequence)?.length ?? 0)) this.outOfOrder.set(sequence, data);
      return;
    }
    const fresh = this.advance(sequence, data);
    if (fresh === '') return;
    this.unread += this.outOfOrder === null ? fresh : fresh + this.takeOutOfOrder(this.outOfOrder);
    this.deliverUnread();
  }

  /** Removes the out-of-order segments that are now in sequence, and returns their new data. */
  private takeOutOfOrder(outOfOrder: Map<number, string>): string {
    let data = '';
    while (outOfOrder.size > 0) {
      const next = [...outOfOrder.keys()].find((position) => position <= this.nextSequence);
      if (next === undefined) break;
      data += this.advance(next, outOfOrder.get(next) ?? '');
      outOfOrder.delete(next);
    }
    return data;
  }

  /** Moves `nextSequence` past a segment, and returns the part of it that is new. */
  private advance(sequence: number, data: string): string {
    const fresh = data.slice(this.nextSequence - sequence);
    this.nextSequence += fresh.length;
    return fresh;
  }

  /** Handles a FIN at this sequence number. */
  acceptFin(sequence: number): void {
    this.finSequence = sequence;
    this.deliverEof();
  }

  /** Pauses reading until {@link resume} is called. */
  pause(): void {
    this.isFlowing = false;
    this.isPaused = true;
  }

  /** Resumes reading. Returns whether a window update should be sent. */
  resume(): boolean {
    if (this.isFlowing) return false;
    this.isFlowing = true;
    this.isPaused = false;
    return this.deliverUnread();
  }

  /** Begins or ends a fault that holds the data back. Returns whether a window update should be sent. */
  holdBack(isOn: boolean): boolean {
    this.isHeldBack = isOn;
    return !isOn && this.deliverUnread();
  }

  /** A read returns all bytes that have arrived, whichever segments they came in. */
  private deliverUnread(): boolean {
    const wasWindowLow = this.window < WINDOW_BYTES / 2;
    while (this.hasUnread && this.isFlowing && !this.isHeldBack && this.reader !== null) {
      const data = this.unread.slice(0, READ_BYTES);
      this.unread = this.unread.slice(READ_BYTES);
      this.isFlowing = this.reader.receivedText?.(data) ?? this.reader.received(Buffer.from(data, 'latin1'));
    }
    this.deliverEof();
    return wasWindowLow;
  }

  private deliverEof(): void {
    if (
      this.hasEnded ||
      this.isPaused ||
      this.isHeldBack ||
      this.finSequence !== this.nextSequence ||
      this.hasUnread
    )
      return;
    this.hasEnded = true;
    this.reader?.ended();
  }
}
