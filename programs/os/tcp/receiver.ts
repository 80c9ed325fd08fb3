/** Most bytes that wait for a reader. */
export const ROOM = 65_536;

/** The system takes some more than it has asked for, and from here on nothing. */
const MAX_UNREAD = 4 * 2 ** 20;

/** Who reads. */
export interface Reader {
  /** Returns whether more is welcome; otherwise {@link Receiver.resume} is called later. */
  received(data: Buffer): boolean;
  /** The same for a reader that needs no buffer: the text has a character for each byte. */
  receivedText?(data: string): boolean;
  /** Nothing more comes. */
  ended(): void;
}

/** What comes in on a connection: put in order, and kept while the reader has no room. */
export class Receiver {
  /** How many bytes have come without gaps. */
  count = 0;
  /** The reader has been told that all has come. */
  hasEnded = false;
  reader: Reader | null = null;
  private endAt: number | null = null;
  /** What came before its turn, by its position. Null: nothing has yet. */
  private early: Map<number, string> | null = null;
  private unread: string[] = [];
  private unreadBytes = 0;
  private isWelcome = true;
  /** Nobody reads: the end is not noticed either. */
  private isHeld = false;

  /** How many more bytes there is room for. */
  get room(): number {
    return Math.max(0, ROOM - this.unreadBytes);
  }

  get hasUnread(): boolean {
    return this.unreadBytes > 0;
  }

  accept(at: number, data: string): void {
    if (this.unreadBytes >= MAX_UNREAD) return;
    if (at > this.count) {
      // What is sent again may hold more than the first time.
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

  /** Takes what has come before its turn, as far as that is now. */
  private appendEarly(early: Map<number, string>): void {
    while (early.size > 0) {
      const next = [...early.keys()].find((position) => position <= this.count);
      if (next === undefined) break;
      this.append(next, early.get(next) ?? '');
      early.delete(next);
    }
  }

  /** Takes of this data what has not come yet. */
  private append(at: number, data: string): void {
    if (at + data.length <= this.count) return;
    const fresh = at === this.count ? data : data.slice(this.count - at);
    this.count += fresh.length;
    this.hand(fresh);
  }

  /** So many bytes come in all. */
  acceptEnd(at: number): void {
    this.endAt = at;
    this.handEnd();
  }

  /** Nobody reads until {@link resume} is called. */
  hold(): void {
    this.isWelcome = false;
    this.isHeld = true;
  }

  /** The reader has room again. Returns whether the other end should be told. */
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
