import { createHash } from 'node:crypto';
import { encodeMessage, encodeStartupMessage, errorField } from '../../../../programs/api/postgres.ts';
import type { Message } from '../../../../programs/api/postgres.ts';
import type { Address } from '../../../agent/messages/messages.ts';
import { Refusal } from '../database-server.ts';
import { Peer, TaskQueue } from '../peer.ts';
import type { Parser } from '../peer.ts';
import { ScramClient } from './scram.ts';

/** The codes of the server's authentication requests. */
export const AUTHENTICATION = {
  ok: 0,
  cleartext: 3,
  md5: 5,
  sasl: 10,
  saslContinue: 11,
  saslFinal: 12,
} as const;

/** The `application_name` of Lockstep's own sessions. */
export const APPLICATION_NAME = 'lockstep';

const HEADER_BYTES = 5;

/** Parses one message. */
export const parseMessage: Parser<Message> = (bytes) => {
  const end = bytes.length < HEADER_BYTES ? Infinity : 1 + Math.max(4, bytes.readInt32BE(1));
  return end > bytes.length
    ? null
    : [{ kind: bytes.toString('latin1', 0, 1), body: bytes.subarray(HEADER_BYTES, end) }, end];
};

/** An ErrorResponse of the server. */
export class PostgresError extends Error {
  readonly body: Buffer;
  /** The SQLSTATE. */
  readonly code: string;

  constructor(body: Buffer) {
    super(errorField(body, 'M'));
    this.body = body;
    this.code = errorField(body, 'C');
  }
}

/** A PostgreSQL role. Its password is requested from the client only if the server requires one. */
export interface Role {
  readonly user: string;
  password(): Promise<string>;
}

const md5 = (...parts: readonly (string | Buffer)[]): string =>
  parts.reduce((hash, part) => hash.update(part), createHash('md5')).digest('hex');

/**
 * Opens a session. Returns it with the server's messages from AuthenticationOk to ReadyForQuery.
 *
 * @throws {PostgresError} if the server rejects it
 */
export async function logIn(
  address: Address,
  role: Role,
  settings: Readonly<Record<string, string>>,
): Promise<{ readonly peer: Peer; readonly welcome: Buffer }> {
  const peer = await Peer.connect(address);
  const respond = (body: Buffer | string): void =>
    peer.write(encodeMessage({ kind: 'p', body: Buffer.from(body) }));
  const welcome: Buffer[] = [];
  let scram: ScramClient | undefined;
  try {
    peer.write(encodeStartupMessage({ ...settings, user: role.user }));
    for (;;) {
      const { kind, body } = await peer.read(parseMessage);
      if (kind === 'E') throw new PostgresError(body);
      const request = kind === 'R' ? body.readInt32BE() : AUTHENTICATION.ok;
      if (request === AUTHENTICATION.ok) welcome.push(encodeMessage({ kind, body }));
      else if (request === AUTHENTICATION.cleartext) respond(`${await role.password()}\0`);
      else if (request === AUTHENTICATION.md5)
        respond(`md5${md5(md5(await role.password(), role.user), body.subarray(4))}\0`);
      else if (request === AUTHENTICATION.sasl) {
        scram = new ScramClient('', await role.password());
        const length = Buffer.alloc(4);
        length.writeInt32BE(scram.firstMessage.length);
        respond(Buffer.concat([Buffer.from('SCRAM-SHA-256\0'), length, Buffer.from(scram.firstMessage)]));
      } else if (request === AUTHENTICATION.saslContinue)
        respond(scram?.finalMessage(body.toString('utf8', 4)) ?? '');
      else if (request !== AUTHENTICATION.saslFinal)
        throw new Refusal(
          'PostgreSQL asks for an authentication method other than trust, password, MD5 and SCRAM',
        );
      if (kind === 'Z') return { peer, welcome: Buffer.concat(welcome) };
    }
  } catch (error) {
    peer.socket.destroy();
    throw error;
  }
}

/**
 * Runs statements on an idle connection, and returns the first value of their result.
 *
 * @throws {PostgresError}
 */
export async function firstValue(peer: Peer, statements: string): Promise<string | null> {
  peer.write(encodeMessage({ kind: 'Q', body: Buffer.from(`${statements}\0`) }));
  let row: Buffer | undefined;
  let error: PostgresError | undefined;
  for (
    let message = await peer.read(parseMessage);
    message.kind !== 'Z';
    message = await peer.read(parseMessage)
  ) {
    if (message.kind === 'D') row ??= message.body;
    if (message.kind === 'E') error ??= new PostgresError(message.body);
  }
  if (error !== undefined) throw error;
  const length = row?.readInt32BE(2) ?? -1;
  return row === undefined || length < 0 ? null : row.toString('utf8', 6, 6 + length);
}

/** Anything that runs statements, and returns the first value of their result. */
export type Queryable = Pick<PostgresSession, 'query'>;

/** Runs a query, and returns its first column. */
export async function firstColumn(session: Queryable, query: string): Promise<readonly string[]> {
  return JSON.parse(
    (await session.query(`select json_agg(value) from (${query}) list (value)`)) ?? '[]',
  ) as string[];
}

/**
 * Lockstep's own session with a PostgreSQL server. It connects on first use, and reconnects after it has been closed.
 */
export class PostgresSession {
  private readonly open: () => Promise<{ readonly peer: Peer }>;
  private readonly queue = new TaskQueue();
  private readonly prelude: string;
  private peer: Peer | null = null;

  /** A session that may go through a pooler repeats its `settings` in each transaction, and leaves none behind. */
  constructor(
    address: Address,
    role: Role,
    database: string,
    settings: Readonly<Record<string, string>> = {},
    mayBePooled = false,
  ) {
    const local = Object.entries(mayBePooled ? settings : {}).map(
      ([name, value]) => `set local ${name.replace(/^default_/, '')} = '${value}';`,
    );
    this.prelude = local.join('');
    this.open = () =>
      logIn(address, role, {
        database,
        application_name: APPLICATION_NAME,
        client_encoding: 'UTF8',
        ...(!mayBePooled && settings),
      });
  }

  /**
   * Runs statements, and returns the first value of their result.
   *
   * @throws {PostgresError}
   */
  query(statements: string): Promise<string | null> {
    return this.queue.run(async () => {
      if (this.peer?.socket.writable !== true) this.peer = (await this.open()).peer;
      return firstValue(this.peer, this.prelude + statements);
    });
  }

  /** Runs a query, and returns its first column. */
  list(query: string): Promise<readonly string[]> {
    return firstColumn(this, query);
  }

  close(): void {
    this.peer?.socket.end(encodeMessage({ kind: 'X', body: Buffer.alloc(0) }));
    this.peer = null;
  }
}
