/** The flow-control window of a receiver. */
export class ReceiveWindow {
  size: number;
  /** The consumed bytes that have not been granted again. */
  used = 0;

  constructor(size: number) {
    this.size = size;
  }

  /**
   * Records consumed bytes, and returns the increment to grant now: 0 until half the window is used, to avoid tiny
   * updates.
   */
  consume(bytes: number): number {
    this.used += bytes;
    if (this.used * 2 < this.size) return 0;
    const granted = this.used;
    this.used = 0;
    return granted;
  }
}
