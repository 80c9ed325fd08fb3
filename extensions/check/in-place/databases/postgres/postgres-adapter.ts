import {
  MessageReader,
  encodeMessage,
  encodeStartupMessage,
  errorField,
  parseStartupPacket,
} from '../../../../programs/api/postgres.ts';
import type { StartupPacket } from '../../../../programs/api/postgres.ts';
import { PostgresProtocol } from '../../../../programs/api/calls.ts';
import { DISPOSABLE_ADVICE, formatAddress } from '../../../agent/messages/messages.ts';
import type { Address } from '../../../agent/messages/messages.ts';
import { replaceCopyNames } from '../copy-names.ts';
import { CopyRefusal, Refusal } from '../database-server.ts';
import type { Client, DatabaseAdapter, Redirection, ServerContext } from '../database-server.ts';
import { Peer } from '../peer.ts';
import type { Parser } from '../peer.ts';
import { PostgresDatabases } from './postgres-databases.ts';
import { confineUnit } from './postgres-outside-effects.ts';
import { PostgresRewriter, withOriginalNames } from './postgres-rewriter.ts';
import { AUTHENTICATION, PostgresError, firstValue, logIn, parseMessage } from './postgres-session.ts';
import type { Role } from './postgres-session.ts';
import type { PostgresContext } from './postgres-statements.ts';

/** The SQLSTATE with which PgBouncer rejects a login. PostgreSQL has a specific one for each cause. */
const PROTOCOL_VIOLATION = '08P01';
/** The SQLSTATEs of RAISE and ASSERT. */
const RAISED = ['P0001', 'P0004'];
const SEES_COPY = `a block of SQL has raised an error, maybe because current_database() returns the name of a copy there. ${DISPOSABLE_ADVICE}`;
const POOLER_ADVICE = ['For copies, connect the tests to PostgreSQL itself, and not to a pooler.'];

const parseStartup: Parser<{ readonly packet: StartupPacket; readonly bytes: Buffer }> = (bytes) => {
  const parsed = parseStartupPacket(bytes);
  const length = bytes.length - (parsed?.rest.length ?? 0);
  return parsed === null ? null : [{ packet: parsed.packet, bytes: bytes.subarray(0, length) }, length];
};

/** Redirects the clients of a PostgreSQL server by replacing the database in their startup message. */
export class PostgresAdapter implements DatabaseAdapter {
  private readonly context: ServerContext;
  private readonly databases: PostgresDatabases;
  private hasTls: boolean | undefined;

  /** `superuser` is `user:password` of the role that makes the copies, if that is not the tests' own. */
  constructor(context: ServerContext, superuser: string | undefined) {
    this.context = context;
    this.databases = new PostgresDatabases(context, superuser);
  }

  async accept(client: Client): Promise<Redirection | null> {
    const { packet, bytes } = await client.peer.read(parseStartup);
    switch (packet.kind) {
      case 'tls':
        await declineTls(client, (this.hasTls ??= await offersTls(client.address, bytes)));
        return this.accept(client);
      case 'gssapi':
        client.peer.write('N');
        return this.accept(client);
      case 'cancel':
        (await Peer.connect(client.address)).socket.end(bytes);
        return null;
      case 'unknown':
        return null;
      case 'start':
        return this.redirect(client, packet.settings);
    }
  }

  settled(): Promise<void> {
    return this.databases.copies.settled();
  }

  removeCopies(): Promise<void> {
    return this.databases.removeCopies();
  }

  private async redirect(
    client: Client,
    settings: Readonly<Record<string, string>>,
  ): Promise<Redirection | null> {
    const { peer, address, owner } = client;
    const { names, isDisposable } = this.context;
    const { user = '', database = user } = settings;
    let password: Promise<string> | undefined;
    const role: Role = { user, password: () => (password ??= requestPassword(peer)) };
    try {
      const copy = await this.databases.copyOf(client, role, database);
      const { peer: server, welcome } = await logIn(address, role, { ...settings, database: copy.name });
      peer.socket.once('close', () => server.socket.end());
      if (!isDisposable) await verifyDatabase(server, copy.name);
      await client.use(copy);
      const protocol = new PostgresProtocol();
      protocol.split(encodeStartupMessage(settings));
      protocol.replies(welcome);
      peer.write(welcome);
      let guardsOnName = false;
      const rewriter = new PostgresRewriter({
        ...this.contextOf(client, role),
        database,
        guardsOnName: () => (guardsOnName = true),
      });
      const rewrite = (unit: Buffer): Promise<Buffer> => rewriter.rewrite(unit, protocol.syntax);
      const confine: Redirection['confine'] = (unit) => confineUnit(unit, protocol.syntax);
      // The statements are still read, because they show which databases are created and dropped.
      if (isDisposable)
        return {
          server,
          protocol,
          confine,
          rewrite: (unit) => Promise.allSettled([rewrite(unit)]).then(() => unit),
        };
      const replies = new MessageReader();
      const originalOf = (name: string): string =>
        this.databases.copies.originalOf(owner, (each) => each.name === name) ?? name;
      return {
        server,
        protocol,
        confine,
        rewrite,
        regroup: (data) => [
          Buffer.concat(
            replies.take(data).map((message) => {
              if (guardsOnName && message.kind === 'E' && RAISED.includes(errorField(message.body, 'C')))
                this.context.guard.warn(SEES_COPY);
              return encodeMessage(withOriginalNames(message, names.prefix, originalOf));
            }),
          ),
        ],
      };
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      if (error.code === PROTOCOL_VIOLATION && !isDisposable)
        throw new CopyRefusal(
          `a pooler such as PgBouncer rejects a login that a copy needs: ${error.message}`,
          POOLER_ADVICE,
        );
      const text = replaceCopyNames(error.body.toString(), () => database);
      peer.write(encodeMessage({ kind: 'E', body: Buffer.from(text) }));
      return null;
    }
  }

  private contextOf(client: Client, role: Role): Omit<PostgresContext, 'database' | 'guardsOnName'> {
    const { databases } = this;
    const { names, guard, isDisposable } = this.context;
    return {
      prefix: names.prefix,
      async forChange(name) {
        const changed = await databases.copyOf(client, role, name);
        changed.disconnect();
        return changed.name;
      },
      forLookup: async (name) =>
        databases.copies.has(client.owner, name) ? (await databases.copyOf(client, role, name)).name : name,
      hasSharedObjects: async (name, as) =>
        !isDisposable && databases.hasSharedObjects({ address: client.address, role }, name, as),
      originalThatKeeps: async (name) =>
        isDisposable ? null : databases.originalThatKeeps(client, role, name),
      isOriginalRole: (name) => databases.originalRoles.has(truncated(name)),
      createsRole: (name) => void databases.createdRoles.add(truncated(name)),
      harmfulRoutines: databases.harmfulRoutines,
      passedOn: (...command) => guard.passedOn(...command),
    };
  }
}

const peekByte: Parser<string> = (bytes) => (bytes.length === 0 ? null : [bytes.toString('latin1', 0, 1), 0]);

async function offersTls(address: Address, request: Buffer): Promise<boolean> {
  const server = await Peer.connect(address);
  server.write(request);
  return (await server.read(peekByte).finally(() => server.socket.destroy())) === 'S';
}

/**
 * Asks a client to continue without TLS, and waits until it does.
 *
 * @throws {Refusal} if it gives up, although the server would have accepted its request
 */
async function declineTls({ peer, address }: Client, hasTls: boolean): Promise<void> {
  peer.write('N');
  // The length of a startup packet begins with a zero.
  if (hasTls && (await peer.read(peekByte).catch(() => null)) !== '\0')
    throw new Refusal(
      `the connection to ${formatAddress(address)} uses TLS, so its statements cannot be read`,
      ['Let the tests connect without TLS, for example with sslmode=disable.'],
    );
}

/** Requests the client's password in cleartext. It travels only over loopback, and is kept only in memory. */
async function requestPassword(client: Peer): Promise<string> {
  client.write(encodeMessage({ kind: 'R', body: Buffer.of(0, 0, 0, AUTHENTICATION.cleartext) }));
  const { body } = await client.read(parseMessage);
  return body.toString('utf8', 0, body.length - 1);
}

/** Verifies that a login has reached the named database. A connection pooler may route all logins to the same one. */
async function verifyDatabase(server: Peer, name: string): Promise<void> {
  const actual = await firstValue(server, 'select current_database()');
  if (actual !== name)
    throw new CopyRefusal(`a login to the copy has reached the database ${actual}`, POOLER_ADVICE);
}

/** The server keeps only the first 63 bytes of a name. */
function truncated(name: string): string {
  return name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(63)).read);
}
