import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';

/** The length of a frame's text comes first, in this many bytes. */
const HEAD = 4;

/** An older version of a member sends its whole state in one message. */
const MAX_FRAME_BYTES = 256 * 1024 * 1024;

/** A value as it is sent over a connection. */
export function frameOf(value: unknown): Buffer {
  const text = toExactJson(value);
  const length = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(HEAD + length);
  frame.writeUInt32BE(length);
  frame.write(text, HEAD);
  return frame;
}

/** Puts the pieces together in which frames arrive. */
export class FrameReader {
  private pieces: Buffer[] = [];
  private size = 0;

  /**
   * The values that are complete with this piece.
   *
   * @throws {SyntaxError} if what arrives is no frame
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

  /** Where the first frame ends; infinite while its length is not known. */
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
