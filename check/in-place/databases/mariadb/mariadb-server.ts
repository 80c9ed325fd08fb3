import { encodePacket } from '../../../../programs/databases/mariadb/protocol.ts';
import { messageOf } from '../../../../runner/host/command-error.ts';
import type { CopyNames } from '../copy-names.ts';
import { CopyTable, Refusal } from '../database-server.ts';
import type { Client, DatabaseServer, Redirection } from '../database-server.ts';
import { Peer, TaskQueue } from '../peer.ts';
import { MariadbConnection } from './mariadb-connection.ts';
import { MariadbCopy, copyDatabase } from './mariadb-copy.ts';
import {
  LoginRelay,
  asOwnLogin,
  encodeLogin,
  parseLogin,
  parsePacket,
  plainGreeting,
  withoutProof,
} from './mariadb-login.ts';
import type { Login } from './mariadb-login.ts';
import { MariadbSession } from './mariadb-session.ts';

const SYSTEM_DATABASE = /^(?:mysql|sys|information_schema|performance_schema)$/i;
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
const OBJECTS = `select schema_name, '' from information_schema.schemata
  union all select table_schema, table_name from information_schema.tables
  union all select routine_schema, routine_name from information_schema.routines`;

/** Redirects the clients of MariaDB or MySQL by replacing the names of databases in their logins and statements. */
export class MariadbServer implements DatabaseServer {
  private readonly names: CopyNames;
  private readonly copies = new CopyTable<MariadbCopy>();
  private readonly queue = new TaskQueue();
  private session: MariadbSession | null = null;
  /** The tables and routines of each original, in lower case. */
  private readonly originals = new Map<string, Set<string>>();

  constructor(names: CopyNames) {
    this.names = names;
  }

  async accept(client: Client): Promise<Redirection | null> {
    const relay = new LoginRelay(client.peer);
    const first = await connectFor(client);
    const login = parseLogin(await relay.exchange(first.greeting));
    // The first client's connection becomes Lockstep's own session, and the client logs in a second one.
    const next = await this.queue.run(async () => {
      if (this.session?.isOpen === true) return { ...first, login };
      if (!(await this.openSession(relay, first.server, login))) return null;
      first.detach();
      return { ...(await connectFor(client)), login: withoutProof(login) };
    });
    if (next === null) return null;
    const { server } = next;
    const copyOf = (name: string): Promise<string> => this.use(client, name);
    const ok = await relay.logIn(server, {
      ...next.login,
      database: login.database && (await copyOf(login.database)),
    });
    if (ok === null) return null;
    relay.send(ok);
    const { owner } = client;
    const connection = new MariadbConnection(
      server,
      {
        copyOf,
        exists: (name) => this.originalOf(name) !== undefined || this.copies.has(owner, name),
        contains: (name, object) =>
          this.originals.get(this.originalOf(name) ?? '')?.has(object.toLowerCase()) === true,
      },
      () => [...this.copies.of(owner)].map(([original, { name }]) => [original, name] as const),
    );
    connection.protocol.split(encodePacket({ sequence: 1, body: encodeLogin(login) }));
    return connection;
  }

  async removeCopies(): Promise<void> {
    await this.copies.settled();
    try {
      await this.session?.query('set lock_wait_timeout = 30');
      await this.dropDatabases((name) => this.names.isOwn(name));
    } finally {
      this.session?.close();
    }
  }

  /**
   * Returns the exact name of an original database. The lookup falls back to ignoring letter case, as some servers do.
   */
  private originalOf(name: string): string | undefined {
    return this.originals.has(name)
      ? name
      : [...this.originals.keys()].find((each) => each.toLowerCase() === name.toLowerCase());
  }

  private async openSession(relay: LoginRelay, server: Peer, login: Login): Promise<boolean> {
    if ((await relay.logIn(server, asOwnLogin(login))) === null) return false;
    const session = new MariadbSession(server);
    this.session = session;
    for (const setting of SETTINGS) await session.query(`set ${setting}`).catch(() => undefined);
    await this.dropDatabases((name) => this.names.isLeftOver(name));
    for (const [database = '', object = ''] of await session.texts(OBJECTS))
      if (!SYSTEM_DATABASE.test(database))
        this.originals.set(
          database,
          (this.originals.get(database) ?? new Set<string>()).add(object.toLowerCase()),
        );
    return true;
  }

  private async dropDatabases(matches: (name: string) => boolean): Promise<void> {
    for (const [name = ''] of (await this.session?.texts('show databases')) ?? [])
      if (matches(name)) await this.session?.query(`drop database ${name}`).catch(() => undefined);
  }

  /** Returns the name of a database's copy. If the original does not exist, neither does its copy, until the tests create it. */
  private async use(client: Client, database: string): Promise<string> {
    const { session } = this;
    if (SYSTEM_DATABASE.test(database) || this.names.isOwn(database)) return database;
    if (session === null) throw new Error('the session has not been opened');
    const original = this.originalOf(database);
    const copy = await this.copies.get(client.owner, original ?? database, (parent) =>
      this.queue.run(async () => {
        const name = this.names.next();
        const source = parent?.name ?? original;
        try {
          if (
            source !== undefined &&
            (await session.texts('show databases')).some(([each]) => each === source)
          )
            await copyDatabase(session, source, name, database);
        } catch (error) {
          if (error instanceof Refusal) throw error;
          throw new Refusal(`the database ${database} cannot be copied: ${messageOf(error)}`, [
            "The tests' user needs all privileges on the databases `lockstep\\_copy\\_%`, and must be the definer of all views and routines, or root.",
          ]);
        }
        return new MariadbCopy(session, name);
      }),
    );
    await client.use(copy);
    return copy.name;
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
