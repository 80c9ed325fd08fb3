/** How much the other end may send: what has been read is allowed again. */
export class ReceiveWindow {
  size: number;
  private read = 0;

  constructor(size: number) {
    this.size = size;
  }

  /** So many bytes have been read. Returns how many more to allow now: to tell of each few would cost more than it brings. */
  take(bytes: number): number {
    this.read += bytes;
    if (this.read * 2 < this.size) return 0;
    const granted = this.read;
    this.read = 0;
    return granted;
  }
}
