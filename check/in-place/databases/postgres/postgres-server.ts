import {
  MessageReader,
  encodeMessage,
  encodeStartupMessage,
  parseStartupPacket,
} from '../../../../programs/databases/postgres/messages.ts';
import type { StartupPacket } from '../../../../programs/databases/postgres/messages.ts';
import { PostgresProtocol } from '../../../experiment/protocols/postgres.ts';
import type { Address } from '../../messages/messages.ts';
import type { CopyNames } from '../copy-names.ts';
import { CopyTable, Refusal } from '../database-server.ts';
import type { Client, DatabaseServer, Redirection } from '../database-server.ts';
import { Peer, TaskQueue } from '../peer.ts';
import type { Parser } from '../peer.ts';
import { NO_SUCH_DATABASE, PostgresCopy, SUPERUSER_VARIABLE, copyDatabase } from './postgres-copy.ts';
import type { Admin } from './postgres-copy.ts';
import { AUTHENTICATION, PostgresError, PostgresSession, logIn, parseMessage } from './postgres-session.ts';
import type { Role } from './postgres-session.ts';
import { PostgresRewriter, withOriginalNames } from './postgres-statements.ts';

const ALL_DATABASES = 'select datname from pg_database';

const parseStartup: Parser<{ readonly packet: StartupPacket; readonly bytes: Buffer }> = (bytes) => {
  const parsed = parseStartupPacket(bytes);
  const length = bytes.length - (parsed?.rest.length ?? 0);
  return parsed === null ? null : [{ packet: parsed.packet, bytes: bytes.subarray(0, length) }, length];
};

/** Redirects the clients of a PostgreSQL server by replacing the database in their startup message. */
export class PostgresServer implements DatabaseServer {
  private readonly names: CopyNames;
  private readonly copies = new CopyTable<PostgresCopy>();
  /** Copies are made one at a time, because PostgreSQL cannot copy a database in which another session is open. */
  private readonly copying = new TaskQueue();
  private readonly namedSuperuser: Role | null;
  private admin: Admin | null = null;

  /** `superuser` is the value of {@link SUPERUSER_VARIABLE}. */
  constructor(names: CopyNames, superuser: string | undefined) {
    this.names = names;
    const [, user, password = ''] = /^([^:]+)(?::(.*))?$/s.exec(superuser ?? '') ?? [];
    this.namedSuperuser = user === undefined ? null : { user, password: () => Promise.resolve(password) };
  }

  async accept(client: Client): Promise<Redirection | null> {
    const { packet, bytes } = await client.peer.read(parseStartup);
    switch (packet.kind) {
      case 'tls':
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

  async removeCopies(): Promise<void> {
    await this.copies.settled();
    for (const copy of this.copies.all) copy.disconnect();
    if (this.admin === null) return;
    await this.inMaintenanceDatabase(this.admin.address, this.admin.role, async (session) => {
      for (const name of (await session.list(ALL_DATABASES)).filter((each) => this.names.isOwn(each))) {
        // Only the hub connects to a copy, so these are its own sessions, which are still running a statement.
        await session.query(
          `select pg_terminate_backend(pid) from pg_stat_activity where datname = '${name}' and pg_has_role(usesysid, 'usage')`,
        );
        await dropDatabase(session, name);
      }
    });
  }

  private async redirect(
    client: Client,
    settings: Readonly<Record<string, string>>,
  ): Promise<Redirection | null> {
    const { peer, address, owner } = client;
    const { user = '', database = user } = settings;
    let password: Promise<string> | undefined;
    const role: Role = { user, password: () => (password ??= requestPassword(peer)) };
    try {
      const copy = await this.copyOf(client, role, database);
      const { peer: server, welcome } = await logIn(address, role, { ...settings, database: copy.name });
      peer.socket.once('close', () => server.socket.end());
      await verifyDatabase(server, copy.name);
      await client.use(copy);
      const protocol = new PostgresProtocol();
      protocol.split(encodeStartupMessage(settings));
      peer.write(welcome);
      const rewriter = new PostgresRewriter({
        prefix: this.names.prefix,
        forChange: async (name) => {
          const changed = await this.copyOf(client, role, name);
          changed.disconnect();
          return changed.name;
        },
        forLookup: async (name) =>
          this.copies.has(owner, name) ? (await this.copyOf(client, role, name)).name : name,
      });
      const replies = new MessageReader();
      const originalOf = (name: string): string =>
        this.copies.originalOf(owner, (each) => each.name === name) ?? name;
      return {
        server,
        protocol,
        rewrite: (unit) => rewriter.rewrite(unit),
        regroup: (data) => [
          Buffer.concat(
            replies
              .take(data)
              .map((message) => encodeMessage(withOriginalNames(message, this.names.prefix, originalOf))),
          ),
        ],
      };
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      const text = error.body.toString().replace(new RegExp(`${this.names.prefix}\\d+`, 'g'), () => database);
      peer.write(encodeMessage({ kind: 'E', body: Buffer.from(text) }));
      return null;
    }
  }

  /**
   * Returns the client's copy of a database. If the original does not exist, neither does its copy, until the tests
   * create it.
   */
  private copyOf({ owner, address }: Client, role: Role, database: string): Promise<PostgresCopy> {
    // The tests may have learnt the name of a copy from an error, or as part of a longer text.
    const named = [...this.copies.of(owner).values()].find(({ name }) => name === database);
    if (named !== undefined) return Promise.resolve(named);
    return this.copies.get(owner, database, (source) =>
      this.copying.run(async () => {
        const admin = (this.admin ??= await this.findAdmin(address, this.namedSuperuser ?? role));
        const name = this.names.next();
        const session = new PostgresSession(admin.address, admin.role, source?.name ?? database);
        source?.disconnect();
        try {
          await copyDatabase(session, name, database);
        } catch (error) {
          if (!(error instanceof PostgresError) || error.code !== NO_SUCH_DATABASE) throw error;
        } finally {
          session.close();
        }
        return new PostgresCopy(admin, name);
      }),
    );
  }

  /** Finds out what a role may do, and removes the copies that killed runs have left behind. */
  private async findAdmin(address: Address, role: Role): Promise<Admin> {
    try {
      return await this.inMaintenanceDatabase(address, role, async (session) => {
        for (const name of (await session.list(ALL_DATABASES)).filter((each) => this.names.isLeftOver(each)))
          await dropDatabase(session, name).catch(() => undefined); // Somebody is looking at it.
        return { address, role, isSuperuser: (await session.query('show is_superuser')) === 'on' };
      });
    } catch (error) {
      if (!(error instanceof PostgresError) || role !== this.namedSuperuser) throw error;
      throw new Refusal(`the role in ${SUPERUSER_VARIABLE} cannot log in: ${error.message}`);
    }
  }

  /** Runs work in the database `postgres`, or in `template1` if that has been dropped. */
  private async inMaintenanceDatabase<T>(
    address: Address,
    role: Role,
    work: (session: PostgresSession) => Promise<T>,
    database = 'postgres',
  ): Promise<T> {
    const session = new PostgresSession(address, role, database);
    try {
      return await work(session);
    } catch (error) {
      if (!(error instanceof PostgresError) || error.code !== NO_SUCH_DATABASE || database !== 'postgres')
        throw error;
      return await this.inMaintenanceDatabase(address, role, work, 'template1');
    } finally {
      session.close();
    }
  }
}

/**
 * Drops a copy. Its template flag is cleared first, because the tests may have set it, and a template cannot be
 * dropped.
 */
async function dropDatabase(session: PostgresSession, name: string): Promise<void> {
  await session.query(`alter database ${name} is_template false`).catch(() => undefined);
  await session.query(`drop database if exists ${name}`);
}

/** Requests the client's password in cleartext. It travels only over loopback, and is kept only in memory. */
async function requestPassword(client: Peer): Promise<string> {
  client.write(encodeMessage({ kind: 'R', body: Buffer.of(0, 0, 0, AUTHENTICATION.cleartext) }));
  const { body } = await client.read(parseMessage);
  return body.toString('utf8', 0, body.length - 1);
}

/** Verifies that a login has reached the named database. A connection pooler may route all logins to the same one. */
async function verifyDatabase(server: Peer, name: string): Promise<void> {
  server.write(encodeMessage({ kind: 'Q', body: Buffer.from('select current_database()\0') }));
  let actual = '';
  for (
    let message = await server.read(parseMessage);
    message.kind !== 'Z';
    message = await server.read(parseMessage)
  )
    if (message.kind === 'D') actual = message.body.toString('utf8', 6);
  if (actual !== name)
    throw new Refusal(`a login to the copy has reached the database ${actual}`, [
      'Connect the tests to PostgreSQL itself, and not to a pooler.',
    ]);
}
