/** Most bytes that wait for a reader. */
export const ROOM = 65_536;

/** The system takes some more than it has asked for, and from here on nothing. */
const MOST_UNREAD = 4 * 2 ** 20;

/** Who reads. */
export interface Reader {
  /** Returns whether more is welcome; otherwise {@link Receiving.resume} is called later. */
  received(data: Buffer): boolean;
  /** Nothing more comes. */
  ended(): void;
}

/** What comes in on a connection: put in order, and kept while the reader has no room. */
export class Receiving {
  /** How many bytes have come without gaps. */
  count = 0;
  /** The reader has been told that all has come. */
  hasEnded = false;
  reader: Reader | null = null;
  private endAt: number | null = null;
  /** What came before its turn, by its position. */
  private readonly early = new Map<number, string>();
  private unread: Buffer[] = [];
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
    if (this.unreadBytes >= MOST_UNREAD) return;
    if (at > this.count) {
      // What is sent again may hold more than the first time.
      if (data.length > (this.early.get(at)?.length ?? 0)) this.early.set(at, data);
      return;
    }
    const before = this.count;
    this.append(at, data);
    if (this.count === before) return;
    for (;;) {
      const next = [...this.early.keys()].find((position) => position <= this.count);
      if (next === undefined) break;
      this.append(next, this.early.get(next) ?? '');
      this.early.delete(next);
    }
    this.handEnd();
  }

  /** Takes of this data what has not come yet. */
  private append(at: number, data: string): void {
    if (at + data.length <= this.count) return;
    const fresh = at === this.count ? data : data.slice(this.count - at);
    this.count += fresh.length;
    this.hand(Buffer.from(fresh, 'latin1'));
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

  private hand(data: Buffer): void {
    if (this.isWelcome && this.reader !== null) {
      this.isWelcome = this.reader.received(data);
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
