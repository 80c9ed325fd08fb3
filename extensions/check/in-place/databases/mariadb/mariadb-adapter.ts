import { encodePacket } from '../../../../programs/api/mariadb.ts';
import { COMMANDS } from '../../../../programs/api/calls.ts';
import { COPY_PREFIX, replaceCopyNames } from '../copy-names.ts';
import { CopyRefusal } from '../database-server.ts';
import type { Client, DatabaseAdapter, Redirection, ServerContext } from '../database-server.ts';
import { Peer, TaskQueue } from '../peer.ts';
import { MariadbConnection } from './mariadb-connection.ts';
import { MariadbDatabases, PRIVILEGES_ADVICE } from './mariadb-databases.ts';
import {
  LoginRelay,
  asOwnLogin,
  encodeLogin,
  parseLogin,
  parsePacket,
  passwordResponder,
  plainGreeting,
  withoutProof,
} from './mariadb-login.ts';
import { MariadbSession } from './mariadb-session.ts';
import { MariadbRewriter } from './mariadb-statements.ts';

const DATABASE_ACCESS_DENIED = 1044;
/** The errors for a missing privilege on a database, the server, a table, a column and a routine, and for a missing role. */
const ACCESS_DENIED = [DATABASE_ACCESS_DENIED, 1045, 1142, 1143, 1370, 1959];
const ERROR_MESSAGE_AT = 9;
/**
 * The settings of Lockstep's own session, which must not wait for the tests' locks. The last one keeps MySQL from
 * caching counters, and does not exist in MariaDB.
 */
const SETTINGS = [
  'foreign_key_checks = 0',
  'lock_wait_timeout = 1',
  'innodb_lock_wait_timeout = 1',
  'autocommit = 1',
  'information_schema_stats_expiry = 0',
];

/** Redirects the clients of MariaDB or MySQL by replacing the names of databases in their logins and statements. */
export class MariadbAdapter implements DatabaseAdapter {
  private readonly context: ServerContext;
  private readonly logins = new TaskQueue();
  private own: { readonly session: MariadbSession; readonly databases: MariadbDatabases } | null = null;

  constructor(context: ServerContext) {
    this.context = context;
  }

  async accept(client: Client): Promise<Redirection | null> {
    const failed = (error: Buffer): void => this.refuseIfDenied(client, error);
    const relay = new LoginRelay(client.peer, failed);
    const first = await connectFor(client);
    const login = parseLogin(await relay.exchange(first.greeting));
    // The first client's connection becomes Lockstep's own session, and the client logs in a second one.
    const next = await this.logins.run(async () => {
      if (this.own?.session.isOpen === true) return { ...first, login, databases: this.own.databases };
      if ((await relay.logIn(first.server, asOwnLogin(login))) === null) return null;
      first.detach();
      return {
        databases: await this.openSession(first.server),
        ...(await connectFor(client)),
        login: withoutProof(login),
      };
    });
    if (next === null) return null;
    const { databases } = next;
    let { server } = next;
    const restricted = databases.restricted?.originalUser === login.user ? databases.restricted : null;
    const rewriter = new MariadbRewriter(databases.contextOf(client, restricted));
    if (restricted !== null) {
      // The server checks the client's own password, on a connection that is then replaced.
      if ((await relay.logIn(server, { ...next.login, database: '' })) === null) return null;
      server.socket.end(encodePacket({ sequence: 0, body: Buffer.of(COMMANDS.quit) }));
      ({ server } = await connectFor(client));
    }
    const database = login.database && (await rewriter.select(login.database));
    const ok = await (restricted === null
      ? relay.logIn(server, { ...next.login, database })
      : relay.logIn(
          server,
          { ...withoutProof(login), user: restricted.user, database },
          passwordResponder(restricted.password),
        ));
    if (ok === null) return null;
    relay.send(ok);
    return new MariadbConnection(server, encodeLogin(login), ok, {
      isDisposable: this.context.isDisposable,
      rewriter,
      failed,
      originalOf: (name) => databases.originalOf(name),
      schemaChanged() {
        for (const { store } of databases.copies.of(client.owner).values()) store.forgetCatalog();
      },
    });
  }

  async settled(): Promise<void> {
    await this.logins.run(() => this.own?.databases.queue.run(() => undefined));
  }

  async removeCopies(): Promise<void> {
    try {
      await this.own?.session.query('set lock_wait_timeout = 30');
      await this.own?.databases.dropCopies((name) => this.context.names.isOwn(name));
    } finally {
      this.own?.session.close();
    }
  }

  private async openSession(server: Peer): Promise<MariadbDatabases> {
    const isFirst = this.own === null;
    this.own?.session.resume(server);
    const session = this.own?.session ?? new MariadbSession(server);
    this.own ??= { session, databases: new MariadbDatabases(session, this.context) };
    for (const setting of SETTINGS) await session.query(`set ${setting}`).catch(() => undefined);
    if (isFirst) await this.own.databases.survey();
    return this.own.databases;
  }

  /** Stops the run if the server denies a user access to a copy, or the restricted account access to anything else. */
  private refuseIfDenied({ owner }: Client, error: Buffer): void {
    const code = error.readUInt16LE(1);
    const isRestricted =
      ACCESS_DENIED.includes(code) &&
      ["'@", '`@'].some((end) => error.includes(this.context.names.account + end));
    if (!isRestricted && (!error.includes(COPY_PREFIX) || code !== DATABASE_ACCESS_DENIED)) return;
    const message = replaceCopyNames(
      error.toString('utf8', ERROR_MESSAGE_AT),
      (name) => this.own?.databases.originalOf(name) ?? name,
    );
    owner.failed(
      isRestricted
        ? new CopyRefusal(
            `the server has denied a statement that could reach beyond the copy, such as dynamic SQL that computes the name of a database, SET ROLE, or a GRANT on more than a copy within a batch or a routine: ${message}`,
          )
        : new CopyRefusal(`a user of the tests has no privileges on a copy: ${message}`, PRIVILEGES_ADVICE),
    );
  }
}

/** Opens a connection that ends with that of the client, unless it is detached. */
async function connectFor({
  peer,
  address,
}: Client): Promise<{ readonly server: Peer; readonly greeting: Buffer; readonly detach: () => void }> {
  const server = await Peer.connect(address);
  const end = (): void => void server.socket.end();
  peer.socket.once('close', end);
  const greeting = plainGreeting((await server.read(parsePacket)).body);
  return { server, greeting, detach: () => void peer.socket.off('close', end) };
}
