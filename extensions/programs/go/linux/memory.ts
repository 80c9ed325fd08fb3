import { boundaryFailure } from './boundary-failure.ts';

const HIGH_WORD = 2 ** 32;
const MAX_TEXT_BYTES = 65_536;

/** The memory of a Go program, which is little-endian. */
export class GoMemory {
  private readonly source: { readonly buffer: ArrayBuffer };
  private whole: Buffer;
  private wholeView: DataView;

  constructor(source: { readonly buffer: ArrayBuffer }) {
    this.source = source;
    this.whole = Buffer.from(source.buffer);
    this.wholeView = new DataView(source.buffer);
  }

  /** All of the memory. The view is valid until the memory grows, which empties it. */
  get bytes(): Buffer {
    this.followGrowth();
    return this.whole;
  }

  /**
   * A view that is valid until Go runs again. Use it in place of the offsets of `Buffer`'s methods, some of which end at
   * 2 GiB.
   */
  slice(pointer: number, size: number): Buffer {
    const { bytes } = this;
    if (size !== 0 && !(pointer >= 0 && size > 0 && pointer + size <= bytes.length))
      boundaryFailure(`the ${size} bytes at the address ${pointer} are outside its memory`);
    return bytes.subarray(pointer, pointer + size);
  }

  int32(pointer: number): number {
    return this.view.getInt32(pointer, true);
  }

  setInt32(pointer: number, value: number): void {
    this.view.setInt32(pointer, value, true);
  }

  /** Reads a signed number, which is exact up to 2^53. */
  int64(pointer: number): number {
    const { view } = this;
    return view.getUint32(pointer, true) + view.getInt32(pointer + 4, true) * HIGH_WORD;
  }

  setInt64(pointer: number, value: number): void {
    const { view } = this;
    view.setUint32(pointer, value >>> 0, true);
    view.setInt32(pointer + 4, Math.floor(value / HIGH_WORD), true);
  }

  /** Writes a struct of `size` bytes that starts with these 64-bit fields, and is zero after them. */
  setStruct(pointer: number, fields: readonly number[], size = 8 * fields.length): 0 {
    this.slice(pointer, size).fill(0);
    for (const [at, value] of fields.entries()) this.setInt64(pointer + 8 * at, value);
    return 0;
  }

  /** Reads a string that ends with a zero byte. One that is far too long for a path is cut. */
  text(pointer: number): string {
    const bytes = this.slice(pointer, Math.max(1, Math.min(MAX_TEXT_BYTES, this.bytes.length - pointer)));
    const length = bytes.indexOf(0);
    return bytes.toString('utf8', 0, length < 0 ? bytes.length : length);
  }

  /** The buffers of an array of `struct iovec`. */
  vectors(pointer: number, count: number): readonly Buffer[] {
    return Array.from({ length: count }, (_, at) =>
      this.slice(this.int64(pointer + 16 * at), this.int64(pointer + 16 * at + 8)),
    );
  }

  /** Lets `read` fill one buffer, and distributes what it has read over an array of `struct iovec`. */
  scatter(pointer: number, count: number, read: (into: Buffer) => number): number {
    const parts = this.vectors(pointer, count);
    const whole = Buffer.alloc(parts.reduce((sum, { length }) => sum + length, 0));
    const result = read(whole);
    let at = 0;
    for (const part of parts) if (at < result) at += whole.copy(part, 0, at, Math.min(result, whole.length));
    return result;
  }

  private get view(): DataView {
    this.followGrowth();
    return this.wholeView;
  }

  private followGrowth(): void {
    if (this.whole.length > 0) return;
    this.whole = Buffer.from(this.source.buffer);
    this.wholeView = new DataView(this.source.buffer);
  }
}
