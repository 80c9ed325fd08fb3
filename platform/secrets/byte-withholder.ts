import { isUtf8 } from 'node:buffer';
import { ClientStream } from './client-stream.ts';
import { hideSeen, knownSecrets, maskInput } from './secrets.ts';
import { fromPortable } from '../../sim/primitives/values/portable-json.ts';
import type { Json } from '../../sim/primitives/values/portable-json.ts';
import { traceLine } from '../../sim/primitives/values/trace-line.ts';
import type { WithheldBytes } from '../../sim/runs/trace/withheld-bytes.ts';

/** A TCP segment or a UDP datagram of a program. Its data has one character for each byte. */
interface Packet {
  readonly kind: 'data' | 'datagram';
  readonly connection: string;
  readonly to?: string;
  readonly at?: number;
  data: string;
  withheld?: WithheldBytes;
}

/** Matches the start of a client's WebSocket message, which a description unmasks if it is whole. */
export const MASKED_TEXT_FRAME = /^\x81[\x80-\xff]/;

const CONTROL = /[^\t\n\r\x20-\xff]/;

function isPacket(message: unknown): message is Packet {
  const { kind, connection, data } = Object(message) as Partial<Packet>;
  return (
    (kind === 'data' || kind === 'datagram') && typeof connection === 'string' && typeof data === 'string'
  );
}

/** Groups packets so that each group is a datagram, or the consecutive segments of one sender. */
function writesIn(packets: readonly Packet[]): readonly (readonly Packet[])[] {
  const writes: Packet[][] = [];
  const byEnd = new Map<string, Packet[]>();
  for (const packet of packets) {
    const write = byEnd.get(placeOf(packet)) ?? [];
    if (write.push(packet) === 1) writes.push(write);
    if (packet.at !== undefined) byEnd.set(placeOf(packet, packet.data.length), write);
  }
  return writes;
}

const placeOf = ({ connection, to, at = 0 }: Packet, offset = 0): string =>
  `${connection} ${to} ${at + offset}`;

/** Whether masking each packet alone finds all secrets: the data is text, and no secret lies across two packets. */
function isSearchable(write: readonly Packet[], data: string): boolean {
  if (CONTROL.test(data) || !isUtf8(Buffer.from(data, 'latin1'))) return false;
  if (knownSecrets().masker.isHiddenIn(data)) return false;
  const masked = (text: string): string => hideSeen(maskInput(text));
  return write.length === 1 || masked(data) === write.map((each) => masked(each.data)).join('');
}

/**
 * Takes the bytes that could hide a secret out of a trace's packets. Binary data may be compressed or encoded in any
 * way, so only its size and its description stay. A replay needs neither, and the footer's hash covers the content.
 */
export class ByteWithholder {
  private readonly describe: (packet: unknown) => string | undefined;
  /** What stands for the data of each segment that was withheld when it was sent. */
  private readonly sent = new Map<string, WithheldBytes>();
  private readonly clients = new Map<string, ClientStream>();
  /** Whether the project has a known secret, or a packet of this run has shown a credential. */
  private hasSecrets = false;

  constructor(describe: (packet: unknown) => string | undefined) {
    this.describe = describe;
  }

  /** Returns the next line of the trace without such bytes. */
  line(line: string): string {
    if (!line.includes('"connection":') || !line.includes('"data":')) return line;
    this.hasSecrets ||= !knownSecrets().masker.isEmpty || hideSeen(line) !== line;
    if (!this.hasSecrets) return line;
    const event = fromPortable(JSON.parse(line) as Json) as {
      readonly message?: unknown;
      readonly dropped?: unknown;
      readonly effects?: readonly { readonly message?: unknown }[];
    };
    const arrived = [event.message, event.dropped].filter(isPacket);
    const sent = (event.effects ?? []).map(({ message }) => message).filter(isPacket);
    for (const packet of arrived) {
      const withheld = this.sent.get(placeOf(packet));
      if (withheld?.size === packet.data.length) Object.assign(packet, { data: '', withheld });
      else this.withhold([packet]);
    }
    for (const write of writesIn(sent)) this.withhold(write);
    return [...arrived, ...sent].some(({ withheld }) => withheld !== undefined) ? traceLine(event) : line;
  }

  private isMasked({ connection, to, at = 0, data }: Packet): boolean {
    if (to !== 'server') return false;
    const stream = this.clients.get(connection) ?? new ClientStream();
    this.clients.set(connection, stream);
    return stream.isMasked(at, data);
  }

  /** The last packet gets the description of them all, as in a report. */
  private withhold(write: readonly Packet[]): void {
    const data = write.map((each) => each.data).join('');
    const isMasked = write[0] !== undefined && this.isMasked({ ...write[0], data });
    if (!isMasked && isSearchable(write, data)) return;
    const description =
      isMasked && !MASKED_TEXT_FRAME.test(data) ? undefined : this.describe({ ...write[0], data });
    const text = description ?? `${data.length} bytes`;
    for (const packet of write) {
      const withheld = { size: packet.data.length, ...(packet === write.at(-1) && { text }) };
      Object.assign(packet, { data: '', withheld });
      if (packet.at !== undefined) this.sent.set(placeOf(packet), withheld);
    }
  }
}
