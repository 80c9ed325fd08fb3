/** A packet of the protocol of MariaDB and MySQL. */
export interface Packet {
  /** The packet's sequence number within an exchange. A command has 0. */
  readonly sequence: number;
  readonly body: Buffer;
}

/** The port of a MariaDB server. */
export const PORT = 3306;

const HEADER_BYTES = 4;

/** The command codes, which are the first byte of a command packet. */
export const COMMAND = { quit: 1, query: 3, changeUser: 17, prepare: 22, execute: 23, reset: 31 } as const;

/** The capability flags that clients and servers exchange in the handshake. */
export const CAPABILITY = {
  withDatabase: 0x8,
  compress: 0x20,
  protocol41: 0x200,
  tls: 0x800,
  secureConnection: 0x8000,
  multiResults: 0x2_0000,
  namedMethod: 0x8_0000,
} as const;

/** Splits bytes into complete packets and the incomplete remainder. */
export function parsePackets(bytes: Buffer): { readonly packets: readonly Packet[]; readonly rest: Buffer } {
  const packets: Packet[] = [];
  let at = 0;
  while (at + HEADER_BYTES <= bytes.length) {
    const end = at + HEADER_BYTES + bytes.readUIntLE(at, 3);
    if (end > bytes.length) break;
    packets.push({ sequence: bytes[at + 3] ?? 0, body: bytes.subarray(at + HEADER_BYTES, end) });
    at = end;
  }
  return { packets, rest: bytes.subarray(at) };
}

/** Encodes a packet with its header. */
export function encodePacket({ sequence, body }: Packet): Buffer {
  const head = Buffer.alloc(HEADER_BYTES, sequence);
  head.writeUIntLE(body.length, 0, 3);
  return Buffer.concat([head, body]);
}

const UTF8MB4 = 45;
const LOGIN_HEADER_BYTES = 32;

/** Encodes a login request without a password. `capabilities` are added to the required flags. */
export function encodeLogin(user: string, capabilities: number): Buffer {
  const request = Buffer.alloc(LOGIN_HEADER_BYTES);
  request.writeUInt32LE(CAPABILITY.protocol41 | CAPABILITY.secureConnection | capabilities);
  request[8] = UTF8MB4;
  const method = (capabilities & CAPABILITY.namedMethod) === 0 ? '' : 'mysql_native_password\0';
  return encodePacket({ sequence: 1, body: Buffer.concat([request, Buffer.from(`${user}\0\0${method}`)]) });
}

/** The position of the database name in the body of a login request; null if it has none, or is malformed. */
function databaseRange(body: Buffer): readonly [start: number, end: number] | null {
  if (body.length <= LOGIN_HEADER_BYTES || (body.readUInt32LE() & CAPABILITY.withDatabase) === 0) return null;
  const afterUser = body.indexOf(0, LOGIN_HEADER_BYTES) + 1;
  // One length byte, then the response to the password challenge.
  const start = afterUser + 1 + (body[afterUser] ?? 0);
  const end = body.indexOf(0, start);
  return afterUser === 0 || end < 0 ? null : [start, end];
}

/** The database name in the body of a login request; empty if it has none. */
export function databaseOf(body: Buffer): string {
  return body.toString('utf8', ...(databaseRange(body) ?? [0, 0]));
}

/**
 * Replaces the database name, if any, in the body of a login request. A malformed body is returned unchanged.
 */
export function withDatabase(body: Buffer, database: string): Buffer {
  const range = databaseRange(body);
  if (range === null) return body;
  return Buffer.concat([body.subarray(0, range[0]), Buffer.from(database), body.subarray(range[1])]);
}

/**
 * Removes the password from a login or change-user request, and returns the new body with the user name. A
 * malformed body is returned unchanged.
 */
export function withoutPassword(body: Buffer, isChangeUser: boolean): { user: string; body: Buffer } {
  const start = isChangeUser ? 1 : LOGIN_HEADER_BYTES;
  const end = body.indexOf(0, start);
  if (end < 0) return { user: '', body };
  const rest = body.subarray(end + 2 + (body[end + 1] ?? 0));
  return {
    user: body.toString('utf8', start, end),
    body: Buffer.concat([body.subarray(0, end + 1), Buffer.of(0), rest]),
  };
}

/** Encodes a statement as a `COM_QUERY` packet. */
export function encodeQuery(statement: string): Buffer {
  return encodePacket({
    sequence: 0,
    body: Buffer.concat([Buffer.of(COMMAND.query), Buffer.from(statement)]),
  });
}

/** Reads the fields of a packet in order. Missing bytes are read as 0. */
class FieldReader {
  private readonly body: Buffer;
  private at: number;

  constructor(body: Buffer, at = 0) {
    this.body = body;
    this.at = at;
  }

  fixed(bytes: number): number {
    const part = this.body.subarray(this.at, (this.at += bytes));
    return part.reduceRight((sum, byte) => sum * 256 + byte, 0);
  }

  /** Reads a length-encoded integer. Returns null for SQL NULL. */
  number(): number | null {
    const first = this.fixed(1);
    return first < 251 ? first : first === 251 ? null : this.fixed([2, 3][first - 252] ?? 8);
  }

  text(): string | null {
    const length = this.number();
    return length === null ? null : this.body.toString('utf8', this.at, (this.at += length));
  }
}

/** The server's response to a command: an error, an OK packet or a result set. */
export type ServerResponse =
  | { readonly kind: 'error'; readonly code: number; readonly message: string }
  | { readonly kind: 'done'; readonly changed: number; readonly isInTransaction: boolean }
  | {
      readonly kind: 'rows';
      readonly columns: readonly Buffer[];
      readonly rows: readonly Buffer[];
      readonly isInTransaction: boolean;
    };

const [OK, END, ERROR] = [0, 0xfe, 0xff];
const IN_TRANSACTION = 1;

const isEofPacket = (body: Buffer): boolean => body[0] === END && body.length < 0xff_ffff;

/**
 * Parses the first response in the packets. Returns null if it is incomplete or is not a response to a
 * statement.
 */
export function parseResponse(packets: readonly Packet[]): ServerResponse | null {
  const bodies = packets.map(({ body }) => body);
  const [first] = bodies;
  if (first === undefined) return null;
  if (first[0] === OK) return { kind: 'done', ...parseOkPacket(first) };
  const error = bodies.find((body) => body[0] === ERROR);
  if (error !== undefined) {
    const message = error.toString('utf8', error[3] === 0x23 ? 9 : 3);
    return { kind: 'error', code: new FieldReader(error, 1).fixed(2), message };
  }
  const count = new FieldReader(first).number() ?? 0;
  const rest = bodies.slice(1 + count);
  // For some clients, an EOF packet also follows the column definitions.
  const from = rest.length > 1 && rest[0]?.length === 5 && isEofPacket(rest[0]) ? 1 : 0;
  const end = rest.findIndex((body, at) => at >= from && isEofPacket(body));
  const last = rest[end];
  if (last === undefined) return null;
  const isInTransaction =
    last.length === 5 ? ((last[3] ?? 0) & IN_TRANSACTION) !== 0 : parseOkPacket(last).isInTransaction;
  return { kind: 'rows', columns: bodies.slice(1, 1 + count), rows: rest.slice(from, end), isInTransaction };
}

function parseOkPacket(body: Buffer): { changed: number; isInTransaction: boolean } {
  const fields = new FieldReader(body, 1);
  const changed = fields.number() ?? 0;
  fields.number();
  return { changed, isInTransaction: (fields.fixed(2) & IN_TRANSACTION) !== 0 };
}

/** The codes of the column types whose values are converted to JSON numbers. */
const NUMBERS: ReadonlySet<number> = new Set([0, 1, 2, 3, 4, 5, 8, 9, 13, 246]);

/** Decodes the rows of a text result set, which is the response to a statement that was not prepared. */
export function rowsOf({
  columns,
  rows,
}: ServerResponse & { readonly kind: 'rows' }): readonly Record<string, unknown>[] {
  const described = columns.map((column) => {
    const fields = new FieldReader(column);
    const name = Array.from({ length: 6 }, () => fields.text())[4] ?? '';
    fields.fixed(7);
    return { name, isNumber: NUMBERS.has(fields.fixed(1)) };
  });
  return rows.map((row) => {
    const fields = new FieldReader(row);
    const values = described.map(({ name, isNumber }) => {
      const text = fields.text();
      return [name, isNumber && text !== null ? Number(text) : text] as const;
    });
    return Object.fromEntries(values);
  });
}
