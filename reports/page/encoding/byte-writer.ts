/**
 * Writes non-negative integers in a variable-length encoding, so that a column of similar numbers compresses
 * well. The first bytes of all numbers are stored before the continuation bytes, which saves another 5 %.
 */
export class ByteWriter {
  private readonly firsts = new ByteBuffer();
  private readonly others = new ByteBuffer();

  /** Writes an integer from 0 to 2^53−1. */
  number(value: number): void {
    let bytes = this.firsts;
    let rest = value;
    while (rest >= 128) {
      bytes.add((rest % 128) + 128);
      rest = Math.floor(rest / 128);
      bytes = this.others;
    }
    bytes.add(rest);
  }

  /**
   * Returns the encoded bytes: the count of first bytes, then the first bytes, then the continuation bytes.
   */
  finish(): Uint8Array {
    const [firsts, others] = [this.firsts.all(), this.others.all()];
    const all = new Uint8Array(4 + firsts.length + others.length);
    new DataView(all.buffer).setUint32(0, firsts.length);
    all.set(firsts, 4);
    all.set(others, 4 + firsts.length);
    return all;
  }
}

/** A growable byte buffer. */
class ByteBuffer {
  private bytes = new Uint8Array(1024);
  private length = 0;

  add(byte: number): void {
    if (this.length === this.bytes.length) {
      const larger = new Uint8Array(2 * this.length);
      larger.set(this.bytes);
      this.bytes = larger;
    }
    this.bytes[this.length++] = byte;
  }

  all(): Uint8Array {
    return this.bytes.subarray(0, this.length);
  }
}

/** Zigzag-encodes an integer: 0, −1, 1, −2 … become 0, 1, 2, 3 … */
export function unsigned(value: number): number {
  return value >= 0 ? 2 * value : -2 * value - 1;
}
