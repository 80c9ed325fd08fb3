import { lookup } from 'node:dns/promises';
import { formatAddress } from '../messages/messages.ts';
import type { DatabaseKind, Target } from '../messages/messages.ts';
import { CopyNames } from './copy-names.ts';
import { Refusal } from './database-server.ts';
import type { DatabaseServer } from './database-server.ts';
import { MariadbServer } from './mariadb/mariadb-server.ts';
import { MongodbServer } from './mongodb/mongodb-server.ts';
import { SUPERUSER_VARIABLE } from './postgres/postgres-copy.ts';
import { PostgresServer } from './postgres/postgres-server.ts';
import { RedisServer } from './redis/redis-server.ts';

const LOOPBACK = /^(?:127\.|::1$|::ffff:127\.|0\.0\.0\.0$|::$)/;

/** The database servers that the tests connect to. */
export class DatabaseServers {
  private readonly names = new CopyNames();
  private readonly servers = new Map<string, DatabaseServer>();
  private readonly allowedHosts: readonly string[];
  private readonly environment: Readonly<Record<string, string | undefined>>;

  /** `allowedHosts` are the hosts other than this machine on which copies may be made. */
  constructor(allowedHosts: readonly string[], environment: DatabaseServers['environment']) {
    this.allowedHosts = allowedHosts.map((host) => host.toLowerCase());
    this.environment = environment;
  }

  /**
   * Returns the server at an address. The names of this machine, and the socket of PostgreSQL, all lead to the same one.
   *
   * @throws {Refusal} if it is on another machine that the user has not named
   */
  async at({ kind, address }: Target): Promise<DatabaseServer> {
    const isLocal =
      'path' in address ||
      (await lookup(address.host, { all: true })).every((each) => LOOPBACK.test(each.address));
    if (!isLocal && !this.allowedHosts.includes(address.host.toLowerCase()))
      throw new Refusal(
        `the tests connect to a database at ${formatAddress(address)}, which is not on this machine`,
        [`If it is a server for tests, allow copies on it with --allow-host ${address.host}`],
      );
    const key = `${kind} ${isLocal ? formatAddress(address).replace(/^.*(?::|\.s\.PGSQL\.)/, '') : formatAddress(address)}`;
    const server = this.servers.get(key) ?? this.create(kind);
    this.servers.set(key, server);
    return server;
  }

  /**
   * Removes this run's copies from all servers. Errors are ignored, since a server that the tests started may be gone,
   * and the next run removes any leftovers.
   */
  async removeCopies(): Promise<void> {
    await Promise.allSettled([...this.servers.values()].map((server) => server.removeCopies()));
  }

  private create(kind: DatabaseKind): DatabaseServer {
    switch (kind) {
      case 'postgres':
        return new PostgresServer(this.names, this.environment[SUPERUSER_VARIABLE]);
      case 'redis':
        return new RedisServer(this.names);
      case 'mariadb':
        return new MariadbServer(this.names);
      case 'mongodb':
        return new MongodbServer(this.names);
    }
  }
}
