/** The bytes in a pipe or in the receive buffer of a stream socket. */
export class ByteQueue {
  length = 0;
  private readonly chunks: Buffer[] = [];

  /** Takes over a buffer, which the caller must not change afterwards. */
  push(chunk: Buffer): void {
    this.chunks.push(chunk);
    this.length += chunk.length;
  }

  /** Copies the oldest bytes, and returns their number. */
  peek(into: Buffer): number {
    let count = 0;
    for (const chunk of this.chunks) {
      if (count === into.length) break;
      count += chunk.copy(into, count);
    }
    return count;
  }

  /** Moves the oldest bytes, and returns their number. */
  take(into: Buffer): number {
    const count = this.peek(into);
    this.length -= count;
    let left = count;
    for (let first = this.chunks[0]; first !== undefined && left > 0; first = this.chunks[0]) {
      if (first.length > left) this.chunks[0] = first.subarray(left);
      else this.chunks.shift();
      left -= first.length;
    }
    return count;
  }
}
