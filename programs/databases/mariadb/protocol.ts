/** A packet of the protocol of MariaDB and MySQL. */
export interface Packet {
  /** Its place in an exchange: a command has 0. */
  readonly sequence: number;
  readonly body: Buffer;
}

/** The server's port. */
export const PORT = 3306;

const HEADER_BYTES = 4;

/** The first bytes of commands. */
export const COMMAND = { quit: 1, query: 3, changeUser: 17, prepare: 22, execute: 23, reset: 31 } as const;

/** What a client or a server says that it can do. */
export const CAPABILITY = {
  withDatabase: 0x8,
  compress: 0x20,
  protocol41: 0x200,
  tls: 0x800,
  secureConnection: 0x8000,
  multiResults: 0x2_0000,
  namedMethod: 0x8_0000,
} as const;

/** The whole packets at the beginning of these bytes, and what follows them. */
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

/** A packet as it travels. */
export function encodePacket({ sequence, body }: Packet): Buffer {
  const head = Buffer.alloc(HEADER_BYTES, sequence);
  head.writeUIntLE(body.length, 0, 3);
  return Buffer.concat([head, body]);
}

const UTF8MB4 = 45;
const LOGIN_HEADER_BYTES = 32;

/** A request for a session, without a password. `capabilities`: what the client can do beside the least. */
export function encodeLogin(user: string, capabilities: number): Buffer {
  const request = Buffer.alloc(LOGIN_HEADER_BYTES);
  request.writeUInt32LE(CAPABILITY.protocol41 | CAPABILITY.secureConnection | capabilities);
  request[8] = UTF8MB4;
  const method = (capabilities & CAPABILITY.namedMethod) === 0 ? '' : 'mysql_native_password\0';
  return encodePacket({ sequence: 1, body: Buffer.concat([request, Buffer.from(`${user}\0\0${method}`)]) });
}

/** The body of a login request, with another database if it names one. A malformed one is left to the server. */
export function withDatabase(body: Buffer, database: string): Buffer {
  if (body.length <= LOGIN_HEADER_BYTES || (body.readUInt32LE() & CAPABILITY.withDatabase) === 0) return body;
  const afterUser = body.indexOf(0, LOGIN_HEADER_BYTES) + 1;
  // One length byte, then the response to the password challenge.
  const start = afterUser + 1 + (body[afterUser] ?? 0);
  const end = body.indexOf(0, start);
  if (afterUser === 0 || end < 0) return body;
  return Buffer.concat([body.subarray(0, start), Buffer.from(database), body.subarray(end)]);
}

/** A login or change-user request without its password, and the user that it names. A malformed one is left to the server. */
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

/** A statement as it travels. */
export function encodeQuery(statement: string): Buffer {
  return encodePacket({
    sequence: 0,
    body: Buffer.concat([Buffer.of(COMMAND.query), Buffer.from(statement)]),
  });
}

/** Reads the fields of a packet one after the other. What is missing is 0. */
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

  /** A number whose first byte says how long it is; null stands for NULL. */
  number(): number | null {
    const first = this.fixed(1);
    return first < 251 ? first : first === 251 ? null : this.fixed([2, 3][first - 252] ?? 8);
  }

  text(): string | null {
    const length = this.number();
    return length === null ? null : this.body.toString('utf8', this.at, (this.at += length));
  }
}

/** What the server has answered to a command. */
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

/** The first answer in these packets; null: it is not whole, or none to a statement. */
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
  // For some clients, a mark follows the columns, too.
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

/** The types of columns that JSON has as numbers. */
const NUMBERS: ReadonlySet<number> = new Set([0, 1, 2, 3, 4, 5, 8, 9, 13, 246]);

/** The rows that a statement has returned which was not prepared. */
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
