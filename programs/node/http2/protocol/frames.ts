/** Frames that are sent and understood, by their numbers in RFC 9113. */
export const FRAME = {
  data: 0,
  headers: 1,
  reset: 3,
  settings: 4,
  ping: 6,
  goaway: 7,
  windowUpdate: 8,
  continuation: 9,
} as const;

/** What a client sends before its first frame. */
export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

/** The last frame that an end sends on a stream. */
export const END_STREAM = 0x1;
/** The answer to settings or a ping. */
export const ACKNOWLEDGED = 0x1;
/** No continuation follows. */
export const END_HEADERS = 0x4;

/** A frame. Those of stream 0 concern the whole connection. */
export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly payload: Buffer;
}

const HEAD_BYTES = 9;

/** How long frames are that always have the same length. */
const LENGTHS: Readonly<Record<number, number>> = {
  [FRAME.reset]: 4,
  [FRAME.ping]: 8,
  [FRAME.windowUpdate]: 4,
};
const GOAWAY_BYTES = 8;
const SETTING_BYTES = 6;

/** Whether a frame is as long as one of its kind can be. */
export function hasValidLength({ type, payload: { length } }: Frame): boolean {
  if (type === FRAME.goaway) return length >= GOAWAY_BYTES;
  if (type === FRAME.settings) return length % SETTING_BYTES === 0;
  return length === (LENGTHS[type] ?? length);
}

/** A frame as it is sent. */
export function encodedFrame({ type, flags, stream, payload }: Frame): Buffer {
  const bytes = Buffer.allocUnsafe(HEAD_BYTES + payload.length);
  bytes.writeUIntBE(payload.length, 0, 3);
  bytes[3] = type;
  bytes[4] = flags;
  bytes.writeUInt32BE(stream, 5);
  payload.copy(bytes, HEAD_BYTES);
  return bytes;
}

/** Headers as frames: the first, and continuations for what does not fit into it. */
export function headerFrames(stream: number, flags: number, block: Buffer, mostBytes: number): Frame[] {
  const frames: Frame[] = [];
  for (let at = 0; at === 0 || at < block.length; at += mostBytes) {
    const isLast = at + mostBytes >= block.length;
    frames.push({
      type: at === 0 ? FRAME.headers : FRAME.continuation,
      flags: (at === 0 ? flags : 0) | (isLast ? END_HEADERS : 0),
      stream,
      payload: block.subarray(at, at + mostBytes),
    });
  }
  return frames;
}

/** Finds the frames in what comes. */
export class FrameReader {
  private rest: Buffer = Buffer.alloc(0);
  /** Headers whose continuation follows. */
  private begun: Frame | null = null;

  /** The frames that are complete now. Null: one is longer than allowed, and so it is none. */
  read(data: Buffer, mostBytes: number): readonly Frame[] | null {
    const bytes = this.rest.length === 0 ? data : Buffer.concat([this.rest, data]);
    const frames: Frame[] = [];
    let at = 0;
    while (at + HEAD_BYTES <= bytes.length) {
      const length = bytes.readUIntBE(at, 3);
      if (length > mostBytes) return null;
      const end = at + HEAD_BYTES + length;
      if (end > bytes.length) break;
      const frame = this.joined({
        type: bytes.readUInt8(at + 3),
        flags: bytes.readUInt8(at + 4),
        stream: bytes.readUInt32BE(at + 5),
        payload: bytes.subarray(at + HEAD_BYTES, end),
      });
      if (frame !== null) frames.push(frame);
      at = end;
    }
    this.rest = bytes.subarray(at);
    return frames;
  }

  /** Headers are one frame for those who handle them. Null: more follows. */
  private joined(frame: Frame): Frame | null {
    const { begun } = this;
    const whole =
      frame.type === FRAME.continuation && begun !== null
        ? {
            ...begun,
            flags: begun.flags | frame.flags,
            payload: Buffer.concat([begun.payload, frame.payload]),
          }
        : frame;
    const isBegun = whole.type === FRAME.headers && (whole.flags & END_HEADERS) === 0;
    this.begun = isBegun ? whole : null;
    return isBegun ? null : whole;
  }
}
