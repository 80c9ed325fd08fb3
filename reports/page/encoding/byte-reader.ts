/** Reads the variable-length integers that a `ByteWriter` has written. */
export class ByteReader {
  private readonly bytes: Uint8Array;
  /** The offset of the next number's first byte. `other` is the offset of the next continuation byte. */
  private first = 4;
  private other: number;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
    this.other =
      bytes.length < 4 ? 4 : 4 + new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getUint32(0);
  }

  /** Reads the next number. */
  number(): number {
    let byte = this.bytes[this.first++];
    let value = 0;
    let scale = 1;
    while (byte !== undefined && byte >= 128) {
      value += (byte - 128) * scale;
      scale *= 128;
      byte = this.bytes[this.other++];
    }
    if (byte === undefined) throw new Error('the data of the HTML report is truncated');
    return value + byte * scale;
  }
}

/** Decodes a zigzag-encoded integer. It is the inverse of `unsigned`. */
export function signed(value: number): number {
  return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
}
