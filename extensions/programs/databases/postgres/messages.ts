/** A message of the PostgreSQL wire protocol, other than a client's startup packet. */
export interface Message {
  /** The message type byte, as a letter. */
  readonly kind: string;
  readonly body: Buffer;
}

/** The size of a message header: a type byte, and a 4-byte length that includes itself. */
const HEADER_BYTES = 5;

/** Splits a stream, which may arrive in chunks of any size, into messages. */
export class MessageReader {
  private rest: Buffer = Buffer.alloc(0);

  /** Appends data to the buffer, and returns the messages that are now complete. */
  take(data: Buffer): readonly Message[] {
    const bytes = this.rest.length === 0 ? data : Buffer.concat([this.rest, data]);
    const messages: Message[] = [];
    let at = 0;
    while (bytes.length - at >= HEADER_BYTES) {
      const end = at + 1 + Math.max(4, bytes.readInt32BE(at + 1));
      if (end > bytes.length) break;
      messages.push({
        kind: String.fromCharCode(bytes.readUInt8(at)),
        body: bytes.subarray(at + HEADER_BYTES, end),
      });
      at = end;
    }
    this.rest = bytes.subarray(at);
    return messages;
  }
}

/** Encodes a message with its header. */
export function encodeMessage({ kind, body }: Message): Buffer {
  const head = Buffer.alloc(HEADER_BYTES);
  head.write(kind, 'latin1');
  head.writeInt32BE(body.length + 4, 1);
  return Buffer.concat([head, body]);
}

/** The first packet that a client sends. */
export type StartupPacket =
  | { readonly kind: 'start'; readonly settings: Readonly<Record<string, string>> }
  /** A request to encrypt the connection. */
  | { readonly kind: 'tls' | 'gssapi' }
  /** A packet of another protocol. */
  | { readonly kind: 'unknown' }
  /** A request to cancel the statement of another session. */
  | { readonly kind: 'cancel'; readonly session: number };

const PROTOCOL_VERSION = 196_608;
const CANCEL_REQUEST_CODE = 80_877_102;
const SSL_REQUEST_CODE = 80_877_103;
/** The maximum length of a startup packet. A longer one is taken to belong to another protocol. */
const MAX_STARTUP_LENGTH = 10_000;

/**
 * Parses a client's startup packet, and returns it with the remaining bytes. Returns null if it is
 * incomplete.
 */
export function parseStartupPacket(
  bytes: Buffer,
): { readonly packet: StartupPacket; readonly rest: Buffer } | null {
  if (bytes.length < 8) return null;
  const length = bytes.readInt32BE(0);
  if (length < 8 || length > MAX_STARTUP_LENGTH)
    return { packet: { kind: 'unknown' }, rest: Buffer.alloc(0) };
  if (bytes.length < length) return null;
  const code = bytes.readInt32BE(4);
  const rest = bytes.subarray(length);
  if (code === CANCEL_REQUEST_CODE && length >= 12) {
    return { packet: { kind: 'cancel', session: bytes.readInt32BE(8) }, rest };
  }
  if (code >>> 16 === CANCEL_REQUEST_CODE >>> 16)
    return { packet: { kind: code === SSL_REQUEST_CODE ? 'tls' : 'gssapi' }, rest };
  if (code >>> 16 !== PROTOCOL_VERSION >>> 16) return { packet: { kind: 'unknown' }, rest };
  const texts = bytes.toString('utf8', 8, length).split('\0');
  const settings: Record<string, string> = {};
  for (let at = 0; at + 1 < texts.length && texts[at] !== ''; at += 2) {
    settings[texts[at] ?? ''] = texts[at + 1] ?? '';
  }
  return { packet: { kind: 'start', settings }, rest };
}

/** Encodes a client's startup message with the given settings. */
export function encodeStartupMessage(settings: Readonly<Record<string, string>>): Buffer {
  const text = Object.entries(settings).map(([name, value]) => `${name}\0${value}\0`);
  const body = Buffer.from(`${text.join('')}\0`);
  const head = Buffer.alloc(8);
  head.writeInt32BE(body.length + 8);
  head.writeInt32BE(PROTOCOL_VERSION, 4);
  return Buffer.concat([head, body]);
}
