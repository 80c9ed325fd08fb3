import { DATABASE_URL, USUAL_PORTS, serverOfUrl } from './launch/database-urls.ts';
import type { Address, DatabaseKind } from './messages/messages.ts';

const DRIVERS: readonly (readonly [RegExp, DatabaseKind])[] = [
  [/\/node_modules\/(?:pg\/lib|postgres\/(?:cjs\/)?src)\//, 'postgres'],
  [/\/node_modules\/(?:mysql2?|mariadb)\//, 'mariadb'],
  [/\/node_modules\/mongodb\//, 'mongodb'],
  [/\/node_modules\/(?:ioredis|iovalkey|redis|@(?:node-)?redis\/client)\//, 'redis'],
];
const UNSUPPORTED_DRIVER =
  /\/node_modules\/(tedious|oracledb|cassandra-driver|neo4j-driver[\w-]*|rethinkdb\w*)\//;
/**
 * Matches the stack frames between a driver and its socket: those of Node, and of tracing libraries that wrap
 * `node:net`.
 */
const WRAPPER =
  /^node:(?:net|tls|_tls|internal\/tls)|\/node_modules\/(?:@opentelemetry|@sentry|dd-trace|newrelic)\//;
/** Matches the files of connection pools, which replace a connection that has broken. */
const POOL =
  /\/node_modules\/(?:pg-pool|postgres|knex|tarn|sequelize[\w-]*|generic-pool|mongodb|(?:mysql2?|mariadb)\/lib\/(?:base\/)?pool)\b/i;
/** Matches a pool's function in the CommonJS bundle of mariadb, whose one file also opens single connections. */
const BUNDLED_POOL = /\/node_modules\/mariadb\/dist\/\S+ \w*Pool/;

const directCaller = (files: readonly string[]): string => files.find((file) => !WRAPPER.test(file)) ?? '';

/** Recognises a connection to a database by the driver that opens it, or else by its port. `files` is the call stack. */
export function databaseKindOf(
  files: readonly string[],
  address: Address,
  env: NodeJS.ProcessEnv,
): DatabaseKind | undefined {
  const byDriver = DRIVERS.find(([pattern]) => pattern.test(directCaller(files)))?.[1];
  if (byDriver !== undefined || 'path' in address) return byDriver;
  const named = [...Object.values(env).join(' ').matchAll(DATABASE_URL)].map(serverOfUrl);
  return USUAL_PORTS[address.port] ?? named.find((server) => server.address.port === address.port)?.kind;
}

/** The name of the driver that opens a connection, if its database cannot be copied. */
export function unsupportedDriverOf(files: readonly string[]): string | undefined {
  return UNSUPPORTED_DRIVER.exec(directCaller(files))?.[1];
}

/**
 * Whether a connection is opened by a pool, so that it may be broken without harm to later tests. `callers` has the file
 * and the function of each stack frame.
 */
export function isOpenedByPool(callers: readonly string[]): boolean {
  return callers.some((caller) => POOL.test(caller) || BUNDLED_POOL.test(caller));
}

/** Recognises a database's protocol by the first bytes that a client sends. */
export function protocolOf(bytes: Buffer): string | undefined {
  if (/^\*\d+\r\n\$\d+\r\n/.test(bytes.toString('latin1', 0, 24))) return 'Redis';
  if (bytes.length < 8) return undefined;
  const isPostgres = bytes.readUInt32BE() === bytes.length && [3, 1234].includes(bytes.readUInt16BE(4));
  if (isPostgres) return 'PostgreSQL';
  if (bytes.length < 36) return undefined;
  const isMongodb = bytes.readUInt32LE() === bytes.length && [2004, 2013].includes(bytes.readUInt32LE(12));
  if (isMongodb) return 'MongoDB';
  const isLogin = bytes.readUIntLE(0, 3) + 4 === bytes.length && bytes[3] === 1;
  return isLogin && bytes.subarray(13, 32).every((byte) => byte === 0) ? 'MySQL' : undefined;
}
