/** The supported HTTP/2 frame types, with their numbers from RFCs 9113, 7838 and 8336. */
export const FRAME = {
  data: 0,
  headers: 1,
  reset: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  goaway: 7,
  windowUpdate: 8,
  continuation: 9,
  altSvc: 10,
  origin: 12,
} as const;

/** The error codes of RFC 9113 that sessions and streams send on their own. */
export const CODE = {
  none: 0,
  protocol: 1,
  frameSize: 6,
  flowControl: 3,
  refused: 7,
  cancel: 8,
  compression: 9,
} as const;

/** The limit of stream ids and of windows. */
export const MAX_INT32 = 2 ** 31 - 1;

/** The payload of a frame that has none. */
export const EMPTY = Buffer.alloc(0);

/** The client connection preface. */
export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

/** The frame flag that marks the sender's last frame on a stream. */
export const END_STREAM = 0x1;
/** The ACK flag of SETTINGS and PING. */
export const ACK = 0x1;
/** The frame flag that marks the end of a header block: no CONTINUATION frame follows. */
export const END_HEADERS = 0x4;
/** The flags of the optional parts of a payload, which carry nothing for the program. */
const [PADDED, PRIORITY] = [0x8, 0x20];

/** An HTTP/2 frame. Frames on stream 0 apply to the whole connection. */
export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly payload: Buffer;
}

const FRAME_HEADER_BYTES = 9;

/** Payload lengths of the fixed-size frames. */
const LENGTHS: Readonly<Record<number, number>> = {
  [FRAME.reset]: 4,
  [FRAME.ping]: 8,
  [FRAME.windowUpdate]: 4,
};
const GOAWAY_BYTES = 8;
const SETTING_BYTES = 6;

/** Whether a frame's length is valid for its type. */
export function hasValidLength({ type, payload: { length } }: Frame): boolean {
  if (type === FRAME.goaway) return length >= GOAWAY_BYTES;
  if (type === FRAME.pushPromise) return length >= 4;
  if (type === FRAME.altSvc) return length >= 2;
  if (type === FRAME.settings) return length % SETTING_BYTES === 0;
  return length === (LENGTHS[type] ?? length);
}

/** Leaves only the header block in a HEADERS or PUSH_PROMISE frame. */
function withoutPadding(frame: Frame): Frame {
  const { type, flags, payload } = frame;
  if (type !== FRAME.headers && type !== FRAME.pushPromise) return frame;
  const [lengthBytes, padding] = (flags & PADDED) === 0 ? [0, 0] : [1, payload[0] ?? 0];
  const priorityBytes = type === FRAME.headers && (flags & PRIORITY) !== 0 ? 5 : 0;
  return {
    ...frame,
    payload: payload.subarray(lengthBytes + priorityBytes, Math.max(0, payload.length - padding)),
  };
}

/** Serializes a frame. */
export function encodeFrame({ type, flags, stream, payload }: Frame): Buffer {
  const bytes = Buffer.allocUnsafe(FRAME_HEADER_BYTES + payload.length);
  bytes.writeUIntBE(payload.length, 0, 3);
  bytes[3] = type;
  bytes[4] = flags;
  bytes.writeUInt32BE(stream, 5);
  payload.copy(bytes, FRAME_HEADER_BYTES);
  return bytes;
}

/** The payload that consists of these unsigned 32-bit numbers. */
export function uint32s(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [at, value] of values.entries()) bytes.writeUInt32BE(value >>> 0, 4 * at);
  return bytes;
}

/** Splits a frame with a header block into a first one and CONTINUATION frames. */
export function headerFrames({ type, flags, stream, payload: block }: Frame, maxFrameSize: number): Frame[] {
  const frames: Frame[] = [];
  for (let at = 0; at === 0 || at < block.length; at += maxFrameSize) {
    const isLast = at + maxFrameSize >= block.length;
    frames.push({
      type: at === 0 ? type : FRAME.continuation,
      flags: (at === 0 ? flags : 0) | (isLast ? END_HEADERS : 0),
      stream,
      payload: block.subarray(at, at + maxFrameSize),
    });
  }
  return frames;
}

/** Parses frames from a byte stream. */
export class FrameReader {
  private rest: Buffer = Buffer.alloc(0);
  /** A HEADERS frame that awaits its CONTINUATION. */
  private partialHeaders: Frame | null = null;

  /** Returns the frames that are now complete; null if one exceeds the max size. */
  read(data: Buffer, maxFrameSize: number): readonly Frame[] | null {
    const bytes = this.rest.length === 0 ? data : Buffer.concat([this.rest, data]);
    const frames: Frame[] = [];
    let at = 0;
    while (at + FRAME_HEADER_BYTES <= bytes.length) {
      const length = bytes.readUIntBE(at, 3);
      if (length > maxFrameSize) return null;
      const end = at + FRAME_HEADER_BYTES + length;
      if (end > bytes.length) break;
      const frame = this.joinContinuation(
        withoutPadding({
          type: bytes.readUInt8(at + 3),
          flags: bytes.readUInt8(at + 4),
          stream: bytes.readUInt32BE(at + 5),
          payload: bytes.subarray(at + FRAME_HEADER_BYTES, end),
        }),
      );
      if (frame !== null) frames.push(frame);
      at = end;
    }
    this.rest = bytes.subarray(at);
    return frames;
  }

  /** Merges HEADERS and CONTINUATION frames into one. Null until the block is complete. */
  private joinContinuation(frame: Frame): Frame | null {
    const { partialHeaders } = this;
    const whole =
      frame.type === FRAME.continuation && partialHeaders !== null
        ? {
            ...partialHeaders,
            flags: partialHeaders.flags | frame.flags,
            payload: Buffer.concat([partialHeaders.payload, frame.payload]),
          }
        : frame;
    const hasBlock = whole.type === FRAME.headers || whole.type === FRAME.pushPromise;
    const isPartial = hasBlock && (whole.flags & END_HEADERS) === 0;
    this.partialHeaders = isPartial ? whole : null;
    return isPartial ? null : whole;
  }
}
