import { lookup } from 'node:dns/promises';
import { DATABASE_URL, USUAL_PORTS, serverOfUrl } from '../../agent/launch/database-urls.ts';
import { postgresAddressOf } from '../../agent/launch/redirect-launch.ts';
import { isLocal as isOnThisMachine } from '../../agent/own-servers.ts';
import { formatAddress } from '../../agent/messages/messages.ts';
import type { Address, DatabaseKind, Target } from '../../agent/messages/messages.ts';
import { CopyNames } from './copy-names.ts';
import { DataGuard } from './data-guard.ts';
import { Refusal, beyondCopy } from './database-server.ts';
import type { DatabaseAdapter, ServerContext } from './database-server.ts';
import { MariadbAdapter } from './mariadb/mariadb-adapter.ts';
import { MongodbAdapter } from './mongodb/mongodb-adapter.ts';
import { SUPERUSER_VARIABLE } from './postgres/postgres-copy.ts';
import { PostgresAdapter } from './postgres/postgres-adapter.ts';
import { RedisAdapter } from './redis/redis-adapter.ts';

const LOOPBACK = /^(?:127\.|::1$|::ffff:127\.|0\.0\.0\.0$|::$)/;

/** What the user allows Lockstep to do with the tests' databases. */
export interface DatabaseOptions {
  /** The hosts other than this machine whose databases may be used. */
  readonly allowedHosts: readonly string[];
  /** Whether the databases may be changed, so that no copies are needed. */
  readonly isDisposable: boolean;
}

/** The database servers that the tests connect to. */
export class DatabaseServers {
  readonly isDisposable: boolean;
  private readonly names = new CopyNames();
  private readonly servers = new Map<
    string,
    { readonly address: Address; readonly server: DatabaseAdapter; readonly guard: DataGuard }
  >();
  private readonly allowedHosts: readonly string[];
  private readonly environment: Readonly<Record<string, string | undefined>>;

  constructor({ allowedHosts, isDisposable }: DatabaseOptions, environment: DatabaseServers['environment']) {
    this.isDisposable = isDisposable;
    this.allowedHosts = allowedHosts.map((host) => host.toLowerCase());
    this.environment = environment;
  }

  /**
   * Returns the server at an address. The names of this machine, and the socket of PostgreSQL, all lead to the same one.
   *
   * @throws {Refusal} if it is on another machine that the user has not named
   */
  async at({ kind, address }: Target): Promise<DatabaseAdapter> {
    const isLocal =
      'path' in address ||
      (await lookup(address.host, { all: true })).every((each) => LOOPBACK.test(each.address));
    if (!isLocal && !this.allowedHosts.includes(address.host.toLowerCase()))
      throw new Refusal(
        `the tests connect to a database at ${formatAddress(address)}, which is not on this machine`,
        [`If it is a server for tests, allow it with --allow-host ${address.host}`],
      );
    const key = `${kind} ${isLocal ? formatAddress(address).replace(/^.*(?::|\.s\.PGSQL\.)/, '') : formatAddress(address)}`;
    const known = this.servers.get(key);
    if (known !== undefined) return known.server;
    const guard = new DataGuard((command) => {
      if (!this.isDisposable) throw beyondCopy(command);
    });
    const server = this.create(kind, { names: this.names, guard, isDisposable: this.isDisposable });
    this.servers.set(key, { address, server, guard });
    return server;
  }

  /** Returns the servers that may hold an original: those on the usual ports, and those that the command, the environment or a client names. */
  private addresses(line: string): readonly Address[] {
    const urls = [line, ...Object.values(this.environment)].join(' ').matchAll(DATABASE_URL);
    const usual = ['localhost', ...this.allowedHosts].flatMap((host) =>
      Object.keys(USUAL_PORTS).map((port) => ({ host, port: Number(port) })),
    );
    return [
      ...usual,
      ...Array.from(urls, (url) => serverOfUrl(url).address),
      postgresAddressOf(this.environment),
      ...Array.from(this.servers.values(), ({ address }) => address),
    ];
  }

  /** Returns the local ports of the servers that may hold an original. */
  localPorts(line: string): readonly number[] {
    return this.addresses(line).flatMap((each) => ('port' in each && isOnThisMachine(each) ? each.port : []));
  }

  /** Returns the servers that any program of a command may reach directly, which are none unless the databases are disposable. */
  disposableServers(line: string): readonly string[] {
    return (this.isDisposable ? this.addresses(line) : [])
      .filter(
        (address) =>
          isOnThisMachine(address) ||
          ('host' in address && this.allowedHosts.includes(address.host.toLowerCase())),
      )
      .map(formatAddress);
  }

  /** After `finish`: whether every original that has a copy is known to be unchanged. */
  get areOriginalsIntact(): boolean {
    return [...this.servers.values()].every(({ guard }) => guard.areOriginalsIntact);
  }

  /** After `finish`: whether an original is known to have changed. */
  get hasChangedOriginal(): boolean {
    return [...this.servers.values()].some(({ guard }) => guard.hasChangedOriginal);
  }

  /** Compares the originals with their checksums or restores them, and removes the copies. Returns the warnings for the report. */
  async finish(): Promise<readonly string[]> {
    const warnings = [...this.servers.values()].map(async ({ server, guard }) => {
      await server.settled();
      const own = await guard.finish();
      // A server that the tests started may be gone, and the next run removes any leftovers.
      await server.removeCopies().catch(() => undefined);
      return own;
    });
    return (await Promise.all(warnings)).flat();
  }

  private create(kind: DatabaseKind, context: ServerContext): DatabaseAdapter {
    switch (kind) {
      case 'postgres':
        return new PostgresAdapter(context, this.environment[SUPERUSER_VARIABLE]);
      case 'redis':
        return new RedisAdapter(context);
      case 'mariadb':
        return new MariadbAdapter(context);
      case 'mongodb':
        return new MongodbAdapter(context);
    }
  }
}
