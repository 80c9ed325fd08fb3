import { createRequire } from 'node:module';
import type * as Bson from 'bson';

/** A BSON document. */
export type Document = Readonly<Record<string, unknown>>;

/** The port of a MongoDB server. */
export const PORT = 27_017;

const [OP_REPLY, OP_QUERY, OP_MSG] = [1, 2004, 2013];
const HEADER_BYTES = 16;
const CHECKSUM_PRESENT = 1;
const MORE_TO_COME = 2;
const DOCUMENT_SEQUENCE = 1;

let library: typeof Bson | undefined;

/** Returns the `bson` library. It is loaded on first use, because few systems use MongoDB. */
export function bson(): typeof Bson {
  library ??= createRequire(import.meta.url)('bson') as typeof Bson;
  return library;
}

/** A command or its response. */
export interface Message {
  readonly isResponse: boolean;
  /** The message's document, with its document sequences merged in as arrays. */
  readonly body: Document;
}

/** Encodes a command as an `OP_MSG` message. */
export function encodeCommand(command: Document): Buffer {
  const body = bson().serialize(command);
  const head = Buffer.alloc(HEADER_BYTES + 5);
  head.writeInt32LE(head.length + body.length);
  head.writeInt32LE(1, 4);
  head.writeInt32LE(OP_MSG, 12);
  return Buffer.concat([head, body]);
}

/** Returns whether the server responds to a request. It does not respond to an unacknowledged write. */
export function expectsResponse(bytes: Buffer): boolean {
  return bytes.readInt32LE(12) !== OP_MSG || (bytes.readInt32LE(HEADER_BYTES) & MORE_TO_COME) === 0;
}

/**
 * Parses bytes that hold exactly one message. Returns null for anything else, including a compressed message.
 */
export function parseMessage(bytes: Buffer, options?: Bson.DeserializeOptions): Message | null {
  if (bytes.length < HEADER_BYTES + 10 || bytes.readInt32LE() !== bytes.length) return null;
  try {
    const body = bodyOf(bytes, options);
    return body === null ? null : { isResponse: bytes.readInt32LE(8) !== 0, body };
  } catch {
    return null;
  }
}

function bodyOf(bytes: Buffer, options?: Bson.DeserializeOptions): Document | null {
  const documentAt = (at: number): Document =>
    bson().deserialize(bytes.subarray(at, at + bytes.readInt32LE(at)), options);
  const operation = bytes.readInt32LE(12);
  // Only the handshake still uses these two.
  if (operation === OP_QUERY) return documentAt(bytes.indexOf(0, HEADER_BYTES + 4) + 9);
  if (operation === OP_REPLY) return documentAt(HEADER_BYTES + 20);
  if (operation !== OP_MSG) return null;
  const end = bytes.length - (bytes.readInt32LE(HEADER_BYTES) & CHECKSUM_PRESENT) * 4;
  let body: Document = {};
  const sequences: Record<string, Document[]> = {};
  for (let at = HEADER_BYTES + 4; at < end;) {
    const next = at + 1 + bytes.readInt32LE(at + 1);
    if (next <= at + 5) return null;
    if (bytes[at] === DOCUMENT_SEQUENCE) {
      const nameEnd = bytes.indexOf(0, at + 5);
      const documents: Document[] = [];
      for (let each = nameEnd + 1; each < next; each += bytes.readInt32LE(each))
        documents.push(documentAt(each));
      sequences[bytes.toString('utf8', at + 5, nameEnd)] = documents;
    } else body = documentAt(at + 1);
    at = next;
  }
  return { ...body, ...sequences };
}

/** Splits a stream into messages. */
export class MessageReader {
  private unread: Buffer = Buffer.alloc(0);

  take(data: Buffer, options?: Bson.DeserializeOptions): readonly Message[] {
    return this.frames(data).flatMap((bytes) => parseMessage(bytes, options) ?? []);
  }

  /** Appends data to the buffer, and returns the bytes of each message that is now complete. */
  frames(data: Buffer): readonly Buffer[] {
    this.unread = Buffer.concat([this.unread, data]);
    const frames: Buffer[] = [];
    while (this.unread.length >= HEADER_BYTES) {
      const length = Math.max(HEADER_BYTES, this.unread.readInt32LE());
      if (length > this.unread.length) break;
      frames.push(this.unread.subarray(0, length));
      this.unread = this.unread.subarray(length);
    }
    return frames;
  }
}
