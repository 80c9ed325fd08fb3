/** The flow-control window of a receiver. */
export class ReceiveWindow {
  size: number;
  private read = 0;

  constructor(size: number) {
    this.size = size;
  }

  /**
   * Records consumed bytes, and returns the increment to grant now: 0 until half the window is used, to avoid tiny
   * updates.
   */
  take(bytes: number): number {
    this.read += bytes;
    if (this.read * 2 < this.size) return 0;
    const granted = this.read;
    this.read = 0;
    return granted;
  }
}
