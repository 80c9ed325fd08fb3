/** The flow-control window of a receiver. */
export class ReceiveWindow {
  size: number;
  private consumedBytes = 0;

  constructor(size: number) {
    this.size = size;
  }

  /**
   * Records consumed bytes, and returns the increment to grant now: 0 until half the window is used, to avoid tiny
   * updates.
   */
  consume(bytes: number): number {
    this.consumedBytes += bytes;
    if (this.consumedBytes * 2 < this.size) return 0;
    const granted = this.consumedBytes;
    this.consumedBytes = 0;
    return granted;
  }
}
