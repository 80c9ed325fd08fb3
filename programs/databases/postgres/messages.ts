/** One message of PostgreSQL's protocol, after the first one of a client. */
export interface Message {
  /** Its first byte, as a letter. */
  readonly kind: string;
  readonly body: Buffer;
}

/** A letter, and the length of the rest: itself included. */
const HEADER_BYTES = 5;

/** Finds the messages in what comes over a connection, in pieces of any size. */
export class MessageReader {
  private rest: Buffer = Buffer.alloc(0);

  /** The messages that have become whole with this data. */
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

/** A message as it travels. */
export function encodeMessage({ kind, body }: Message): Buffer {
  const head = Buffer.alloc(HEADER_BYTES);
  head.write(kind, 'latin1');
  head.writeInt32BE(body.length + 4, 1);
  return Buffer.concat([head, body]);
}

/** What a client says first. */
export type StartupPacket =
  | { readonly kind: 'start'; readonly settings: Readonly<Record<string, string>> }
  /** It wants to encrypt the connection. */
  | { readonly kind: 'tls' | 'gssapi' }
  /** It does not speak this protocol. */
  | { readonly kind: 'unknown' }
  /** It wants the statement of another session ended. */
  | { readonly kind: 'cancel'; readonly session: number };

const PROTOCOL_VERSION = 196_608;
const CANCEL_REQUEST_CODE = 80_877_102;
const SSL_REQUEST_CODE = 80_877_103;
/** The first message is no longer: this is another protocol. */
const MAX_STARTUP_LENGTH = 10_000;

/** The first message of a client, and what follows it; null: it is not whole. */
export function parseStartupPacket(
  bytes: Buffer,
): { readonly opening: StartupPacket; readonly rest: Buffer } | null {
  if (bytes.length < 8) return null;
  const length = bytes.readInt32BE(0);
  if (length < 8 || length > MAX_STARTUP_LENGTH)
    return { opening: { kind: 'unknown' }, rest: Buffer.alloc(0) };
  if (bytes.length < length) return null;
  const code = bytes.readInt32BE(4);
  const rest = bytes.subarray(length);
  if (code === CANCEL_REQUEST_CODE && length >= 12) {
    return { opening: { kind: 'cancel', session: bytes.readInt32BE(8) }, rest };
  }
  if (code >>> 16 === CANCEL_REQUEST_CODE >>> 16)
    return { opening: { kind: code === SSL_REQUEST_CODE ? 'tls' : 'gssapi' }, rest };
  if (code >>> 16 !== PROTOCOL_VERSION >>> 16) return { opening: { kind: 'unknown' }, rest };
  const texts = bytes.toString('utf8', 8, length).split('\0');
  const settings: Record<string, string> = {};
  for (let at = 0; at + 1 < texts.length && texts[at] !== ''; at += 2) {
    settings[texts[at] ?? ''] = texts[at + 1] ?? '';
  }
  return { opening: { kind: 'start', settings }, rest };
}

/** The first message of a client, with these settings. */
export function encodeStartupMessage(settings: Readonly<Record<string, string>>): Buffer {
  const text = Object.entries(settings).map(([name, value]) => `${name}\0${value}\0`);
  const body = Buffer.from(`${text.join('')}\0`);
  const head = Buffer.alloc(8);
  head.writeInt32BE(body.length + 8);
  head.writeInt32BE(PROTOCOL_VERSION, 4);
  return Buffer.concat([head, body]);
}
