import { formatResult } from '../../databases/mariadb/format-packets.ts';
import { parseResponse, encodePacket, parsePackets } from '../../databases/mariadb/protocol.ts';
import type { Packet, ServerResponse } from '../../databases/mariadb/protocol.ts';
import { COMMANDS, LAST_PREPARED, ResponseReader } from './mariadb-responses.ts';
import { MAX_KEYS, opaque } from './protocol.ts';
import type { Operation, Protocol, Reply, Rows, Unit } from './protocol.ts';
import { sqlOperation } from './sql.ts';

const TLS_REQUEST_BYTES = 32;
/** The commands that run statements, or end the transaction. */
const WITH_REPLY: readonly number[] = [
  COMMANDS.query,
  COMMANDS.execute,
  COMMANDS.bulkExecute,
  COMMANDS.reset,
];

interface Command {
  readonly code: number;
  readonly operation: Operation | null;
  readonly text: string;
  /** The packets of its response that have arrived. */
  readonly response: Packet[];
}

/** Parses the protocol of MariaDB and MySQL. */
export class MariadbProtocol implements Protocol {
  private isEncrypted = false;
  private fromClient: Buffer = Buffer.alloc(0);
  private fromServer: Buffer = Buffer.alloc(0);
  /** It is null until the client has sent its login. */
  private responses: ResponseReader<Command> | null = null;
  private readonly prepared = new Map<number, Pick<Command, 'operation' | 'text'>>();

  split(data: Buffer): readonly Unit[] {
    if (this.isEncrypted) return [opaque(data)];
    const bytes = Buffer.concat([this.fromClient, data]);
    const { packets, rest } = parsePackets(bytes);
    this.isEncrypted = this.responses === null && packets[0]?.body.length === TLS_REQUEST_BYTES;
    if (this.isEncrypted) return [opaque(bytes)];
    this.fromClient = rest;
    return packets.map((packet) => this.unitOf(packet));
  }

  replies(data: Buffer): readonly Reply[] {
    const { responses } = this;
    if (responses === null) return [];
    const { packets, rest } = parsePackets(Buffer.concat([this.fromServer, data]));
    this.fromServer = rest;
    return packets.flatMap((packet) => {
      const taken = responses.take(packet);
      taken?.command.response.push(packet);
      if (taken?.isLast !== true) return [];
      const { code, operation, text, response } = taken.command;
      const isError = taken.role === 'error';
      if (code === COMMANDS.prepare && !isError)
        this.prepared.set(statementIdOf(response[0] ?? packet), { operation, text });
      if (!WITH_REPLY.includes(code)) return [];
      const parsed = parseResponse(isError ? [packet] : response);
      const result = parsed === null ? '' : formatResult(parsed, operation?.text);
      return { result, isError, isInTransaction: responses.isInTransaction, rows: rowsIn(parsed) };
    });
  }

  private unitOf(packet: Packet): Unit {
    const { sequence, body } = packet;
    const [code] = body;
    const bytes = encodePacket(packet);
    const responses = (this.responses ??= new ResponseReader(body.length < 4 ? 0 : body.readUInt32LE()));
    if (sequence !== 0 || code === undefined || responses.isReadingFile) return opaque(bytes);
    let operation: Operation | null = null;
    let text = '';
    if (code === COMMANDS.query || code === COMMANDS.prepare) {
      text = body.toString('utf8', 1);
      operation = sqlOperation(text, responses.syntax);
    }
    if (code === COMMANDS.prepare) this.prepared.set(LAST_PREPARED, { operation, text });
    if (code === COMMANDS.execute || code === COMMANDS.bulkExecute) {
      const known = this.prepared.get(statementIdOf(packet));
      operation = known === undefined ? sqlOperation('execute') : known.operation && { ...known.operation };
      text = known?.text ?? '';
    }
    responses.expect(code, { code, operation, text, response: [] });
    return WITH_REPLY.includes(code)
      ? { bytes, operation, hasReply: true, statements: [text] }
      : opaque(bytes);
  }
}

/** A row of text begins with the length of its first value. A binary one begins with 0, and is compared as a whole. */
function rowsIn(response: ServerResponse | null): Rows {
  const rows = response?.kind === 'rows' ? response.rows.slice(0, MAX_KEYS) : [];
  return {
    keys: rows.map((row) => row.toString('latin1', 1, row[0] === 0 ? row.length : 1 + (row[0] ?? 0))),
    changed: response?.kind === 'done' ? response.changed : 0,
  };
}

/** The id of the prepared statement in a command or a response, or -1 if the packet is too short. */
export function statementIdOf({ body }: Packet): number {
  return body.length > 4 ? body.readUInt32LE(1) : -1;
}
