/** A message between Lockstep and a process of the tests: a JSON header, and bytes that are passed on as they are. */
export interface Frame {
  readonly header: unknown;
  readonly body: Buffer;
}

/** The lengths of the header and of the body precede them. */
const PREFIX_BYTES = 8;

/** Encodes a frame. */
export function encodeFrame(header: unknown, body: Uint8Array = Buffer.alloc(0)): Buffer {
  const json = Buffer.from(JSON.stringify(header));
  const prefix = Buffer.alloc(PREFIX_BYTES);
  prefix.writeUInt32BE(json.length);
  prefix.writeUInt32BE(body.length, 4);
  return Buffer.concat([prefix, json, body]);
}

/** Splits a stream, which may arrive in chunks of any size, into frames. */
export class FrameReader {
  private unread: Buffer = Buffer.alloc(0);

  /**
   * Appends data, and returns the frames that are now complete.
   *
   * @throws {SyntaxError} if a header is not JSON
   */
  take(data: Buffer): readonly Frame[] {
    this.unread = this.unread.length === 0 ? data : Buffer.concat([this.unread, data]);
    const frames: Frame[] = [];
    while (this.unread.length >= PREFIX_BYTES) {
      const bodyAt = PREFIX_BYTES + this.unread.readUInt32BE();
      const end = bodyAt + this.unread.readUInt32BE(4);
      if (end > this.unread.length) break;
      const header: unknown = JSON.parse(this.unread.toString('utf8', PREFIX_BYTES, bodyAt));
      frames.push({ header, body: this.unread.subarray(bodyAt, end) });
      this.unread = this.unread.subarray(end);
    }
    return frames;
  }
}
