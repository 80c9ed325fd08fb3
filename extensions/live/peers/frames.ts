import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';

/** The size of a frame's header in bytes. The header holds the length of the frame's text. */
const HEAD = 4;

/** The maximum size of a frame. The results of a batch of commands or queries can be large. */
const MAX_FRAME_BYTES = 256 * 1024 * 1024;

/** Encodes a value as a frame: a length prefix followed by JSON. */
export function frameOf(value: unknown): Buffer {
  const text = toExactJson(value);
  const length = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(HEAD + length);
  frame.writeUInt32BE(length);
  frame.write(text, HEAD);
  return frame;
}

/** Reassembles frames from the chunks in which they arrive on a connection. */
export class FrameReader {
  private pieces: Buffer[] = [];
  private size = 0;

  /**
   * Adds a chunk, and returns the values of the frames that it completes.
   *
   * @throws {SyntaxError} if the data is not a valid frame
   */
  read(piece: Buffer): readonly unknown[] {
    this.pieces.push(piece);
    this.size += piece.length;
    const values: unknown[] = [];
    for (let end = this.endOfFrame(); end <= this.size; end = this.endOfFrame()) {
      const all = this.joined();
      values.push(fromExactJson(all.toString('utf8', HEAD, end)));
      this.pieces = [all.subarray(end)];
      this.size -= end;
    }
    return values;
  }

  /**
   * Returns the offset at which the first buffered frame ends, or Infinity while its header is incomplete.
   */
  private endOfFrame(): number {
    if (this.size < HEAD) return Infinity;
    const length = this.lengthOfFirst();
    if (length > MAX_FRAME_BYTES) throw new SyntaxError(`a frame of ${length} bytes is too long`);
    return HEAD + length;
  }

  private lengthOfFirst(): number {
    const [first] = this.pieces;
    return first !== undefined && first.length >= HEAD ? first.readUInt32BE() : this.joined().readUInt32BE();
  }

  private joined(): Buffer {
    const all = this.pieces.length === 1 ? this.pieces[0] : undefined;
    if (all !== undefined) return all;
    const joined = Buffer.concat(this.pieces);
    this.pieces = [joined];
    return joined;
  }
}
