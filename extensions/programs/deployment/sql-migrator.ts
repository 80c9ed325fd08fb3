import { createHash } from 'node:crypto';
import { basename, dirname } from 'node:path';
import type { Code } from '../runtime/modules/code.ts';
import { program as current } from '../runtime/current.ts';
import type { SchemaFile } from '../databases/shared/schema/schema-files.ts';
import { isProgram } from '../../../platform/programs/loadable-process.ts';
import { log } from '../runtime/log.ts';
import { connect } from '../node/net/net.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { Dialect } from './dialect.ts';
import { mariadbDialect } from './mariadb-dialect.ts';
import { postgresDialect } from './postgres-dialect.ts';
import { recordClaim } from '../properties/audit/node-claims.ts';
import { gap, warning } from '../../../sim/checks/property/claim.ts';
import type { Claim } from '../../../sim/index.ts';

/** The connection parameters of the database that a migration changes. */
export interface DatabaseTarget {
  readonly dialect: Dialect;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly name: string;
}

const DIALECTS: Readonly<Record<string, Dialect>> = {
  'postgres:': postgresDialect,
  'postgresql:': postgresDialect,
  'mysql:': mariadbDialect,
  'mariadb:': mariadbDialect,
};

/**
 * The time without a response, in milliseconds, after which the migration reconnects: the database's machine
 * may have lost power.
 */
const TIMEOUT_MS = 5000;

/**
 * Parses a `DATABASE_URL` into connection parameters. @throws {TypeError} if it is not a PostgreSQL, MySQL or
 * MariaDB URL
 */
export function parseDatabaseUrl(url = ''): DatabaseTarget {
  const dialect = URL.canParse(url) ? DIALECTS[new URL(url).protocol] : undefined;
  if (dialect === undefined)
    throw new TypeError(
      "migration: SQL needs its database: { env: { DATABASE_URL: 'postgres://shop@db/shop' } }, or 'mysql://…'",
    );
  const { hostname, port, username, pathname } = new URL(url);
  const user = decodeURIComponent(username) || dialect.user;
  return {
    dialect,
    host: hostname,
    port: Number(port || dialect.port),
    user,
    name: decodeURIComponent(pathname.slice(1)) || user,
  };
}

/**
 * Creates the code of a program that applies SQL files to a database. It skips files that are part of the
 * database's schema or were applied by an earlier attempt.
 */
export function sqlMigrator(
  files: readonly SchemaFile[],
  database: DatabaseTarget,
  isUpgrade: boolean,
): Code {
  const hash = createHash('sha256');
  for (const { up } of files) hash.update(up);
  return {
    digest: hash.digest('hex').slice(0, 16),
    hasAssertions: false,
    start() {
      const program = current();
      const { kernel } = program;
      const node = kernel.nodes.indexOf(database.host);
      const server = node < 0 ? undefined : kernel.out.peer?.(node).process;
      const inSchema = server !== undefined && isProgram(server) ? (server.schemaFiles?.() ?? []) : [];
      program.hasLoaded = true;
      const pending = files.filter(({ file }) => !inSchema.includes(file));
      if (pending.length === 0) recordClaim((name) => idleMigration(name, isUpgrade));
      attemptMigration(program, database, () => queries(pending, program.name, database));
      return {};
    },
  };
}

/** A release need not have a new migration. Without an earlier release, the node never had anything to apply. */
function idleMigration(node: string, isUpgrade: boolean): Claim {
  const id = `the migration ${node}`;
  if (isUpgrade) return warning(id, 'has no file that the earlier release lacks');
  const remedy = "Pass --upgrade-from, or leave the new files out of the database's schema.";
  return gap(id, "because the database's schema has already applied all of its files", remedy);
}

/**
 * A generator of the queries to send, one at a time. Each `yield` evaluates to the first column of that
 * query's result.
 */
type Queries = Generator<string, void, readonly string[]>;

function* queries(
  files: readonly SchemaFile[],
  node: string,
  { dialect, name: database }: DatabaseTarget,
): Queries {
  if (files.length === 0) return;
  let done: readonly string[] = [];
  for (const query of dialect.setupQueries(database, TIMEOUT_MS)) done = yield query;
  for (const { file, up } of files) {
    const name = `${node} ${basename(dirname(file))}/${basename(file)}`;
    if (done.includes(name)) continue;
    for (const query of dialect.migrationQueries(`'${name.replaceAll("'", "''")}'`, up, TIMEOUT_MS))
      yield query;
  }
}

function attemptMigration(program: RunningProgram, database: DatabaseTarget, begin: () => Queries): void {
  const { dialect, host, port, user, name } = database;
  const pendingQueries = begin();
  const socket = connect({ host, port, timeout: TIMEOUT_MS });
  const end = (error: string | null): void => {
    socket.removeAllListeners('close').destroy();
    if (error !== null) log('error', error);
    program.termination.exit(program.process, error === null ? 0 : 1);
  };
  const session = dialect.session(user, name, (bytes) => socket.write(bytes));
  socket.on('data', (data: Buffer) => {
    const reply = session.receive(data);
    if (reply === null) return;
    if (reply.kind === 'error') return end(reply.message);
    const query = pendingQueries.next(reply.column);
    if (query.done === true) end(null);
    else session.sendQuery(query.value);
  });
  socket.on('timeout', () => {
    socket.removeAllListeners('close').destroy();
    attemptMigration(program, database, begin);
  });
  socket.on('error', ({ message }) => end(message));
  socket.on('close', () => end('the database has closed the connection'));
}
