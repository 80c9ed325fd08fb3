/** The receive window: max bytes buffered for the reader. */
export const ROOM = 65_536;

/** Hard limit of unread bytes: data beyond the window is accepted up to this size. */
const MAX_UNREAD = 4 * 2 ** 20;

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
  /** Bytes received in order. */
  count = 0;
  /** Whether EOF has been delivered to the reader. */
  hasEnded = false;
  reader: Reader | null = null;
  private endAt: number | null = null;
  /** Out-of-order segments by sequence number; null until the first. */
  private early: Map<number, string> | null = null;
  private unread: string[] = [];
  private unreadBytes = 0;
  private isWelcome = true;
  /** Reading is paused, so EOF is not delivered either. */
  private isHeld = false;

  /** The free receive window, in bytes. */
  get room(): number {
    return Math.max(0, ROOM - this.unreadBytes);
  }

  get hasUnread(): boolean {
    return this.unreadBytes > 0;
  }

  accept(at: number, data: string): void {
    if (this.unreadBytes >= MAX_UNREAD) return;
    if (at > this.count) {
      // A retransmission may be longer than the original segment.
      this.early ??= new Map();
      if (data.length > (this.early.get(at)?.length ?? 0)) this.early.set(at, data);
      return;
    }
    const before = this.count;
    this.append(at, data);
    if (this.count === before) return;
    if (this.early !== null) this.appendEarly(this.early);
    this.handEnd();
  }

  /** Appends the out-of-order segments that are now in sequence. */
  private appendEarly(early: Map<number, string>): void {
    while (early.size > 0) {
      const next = [...early.keys()].find((position) => position <= this.count);
      if (next === undefined) break;
      this.append(next, early.get(next) ?? '');
      early.delete(next);
    }
  }

  /** Appends the part of a segment that is new. */
  private append(at: number, data: string): void {
    if (at + data.length <= this.count) return;
    const fresh = at === this.count ? data : data.slice(this.count - at);
    this.count += fresh.length;
    this.hand(fresh);
  }

  /** Handles a FIN at this sequence number. */
  acceptEnd(at: number): void {
    this.endAt = at;
    this.handEnd();
  }

  /** Pauses reading until {@link resume} is called. */
  hold(): void {
    this.isWelcome = false;
    this.isHeld = true;
  }

  /** Resumes reading. Returns whether a window update should be sent. */
  resume(): boolean {
    if (this.isWelcome) return false;
    this.isWelcome = true;
    this.isHeld = false;
    const { unread } = this;
    const wasShort = this.room < ROOM / 2;
    this.unread = [];
    this.unreadBytes = 0;
    for (const data of unread) this.hand(data);
    this.handEnd();
    return wasShort;
  }

  private hand(data: string): void {
    const { reader } = this;
    if (this.isWelcome && reader !== null) {
      this.isWelcome = reader.receivedText?.(data) ?? reader.received(Buffer.from(data, 'latin1'));
      return;
    }
    this.unread.push(data);
    this.unreadBytes += data.length;
  }

  private handEnd(): void {
    if (this.hasEnded || this.isHeld || this.endAt !== this.count || this.hasUnread) return;
    this.hasEnded = true;
    this.reader?.ended();
  }
}
