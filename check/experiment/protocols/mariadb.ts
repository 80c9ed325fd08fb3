import { formatResult, unquoteIdentifiers } from '../../../programs/databases/mariadb/format-packets.ts';
import {
  COMMAND,
  parseResponse,
  encodePacket,
  parsePackets,
} from '../../../programs/databases/mariadb/protocol.ts';
import type { Packet } from '../../../programs/databases/mariadb/protocol.ts';
import { opaque } from './protocol.ts';
import type { Protocol, Reply, Unit } from './protocol.ts';
import { sqlOperation } from './sql.ts';

const TLS_REQUEST_BYTES = 32;
const ERROR = 0xff;

/** Parses the protocol of MariaDB and MySQL. It relies on the server writing each reply in one piece. */
export class MariadbProtocol implements Protocol {
  private isEncrypted = false;
  private unread: Buffer = Buffer.alloc(0);
  private readonly prepared = new Map<number, string>();
  private pendingCommand: { readonly text: string; readonly prepares: boolean } | null = null;
  private isInTransaction = false;

  split(data: Buffer): readonly Unit[] {
    if (this.isEncrypted) return [opaque(data)];
    const bytes = Buffer.concat([this.unread, data]);
    const { packets, rest } = parsePackets(bytes);
    this.isEncrypted = packets[0]?.sequence === 1 && packets[0].body.length === TLS_REQUEST_BYTES;
    if (this.isEncrypted) return [opaque(bytes)];
    this.unread = rest;
    return packets.map((packet) => this.unitOf(packet));
  }

  replies(data: Buffer): readonly Reply[] {
    const { pendingCommand } = this;
    if (pendingCommand === null) return [];
    this.pendingCommand = null;
    const { packets } = parsePackets(data);
    const first = packets[0]?.body;
    if (pendingCommand.prepares) {
      if (first !== undefined && first[0] !== ERROR && first.length > 4)
        this.prepared.set(first.readUInt32LE(1), pendingCommand.text);
      return [];
    }
    const response = parseResponse(packets);
    if (response !== null && response.kind !== 'error') this.isInTransaction = response.isInTransaction;
    const result = response === null ? '' : formatResult(response, pendingCommand.text);
    return [{ result, isError: response?.kind === 'error', isInTransaction: this.isInTransaction }];
  }

  private unitOf(packet: Packet): Unit {
    const { sequence, body } = packet;
    const [kind] = body;
    const bytes = encodePacket(packet);
    const id = kind === COMMAND.execute && body.length > 4 ? body.readUInt32LE(1) : -1;
    const hasText = kind === COMMAND.query || kind === COMMAND.prepare;
    const text = hasText ? unquoteIdentifiers(body.toString('utf8', 1)) : this.prepared.get(id);
    if (sequence !== 0 || text === undefined) return opaque(bytes);
    this.pendingCommand = { text, prepares: kind === COMMAND.prepare };
    return this.pendingCommand.prepares
      ? opaque(bytes)
      : { bytes, operation: sqlOperation(text), hasReply: true };
  }
}
