import type { Address, DatabaseKind } from '../messages/messages.ts';

const DRIVERS: readonly (readonly [RegExp, DatabaseKind])[] = [
  [/\/node_modules\/(?:pg\/lib|postgres\/(?:cjs\/)?src)\//, 'postgres'],
  [/\/node_modules\/(?:mysql2?|mariadb)\//, 'mariadb'],
  [/\/node_modules\/mongodb\//, 'mongodb'],
  [/\/node_modules\/(?:ioredis|iovalkey|redis|@(?:node-)?redis\/client)\//, 'redis'],
];
const UNSUPPORTED_DRIVER =
  /\/node_modules\/(tedious|oracledb|cassandra-driver|neo4j-driver[\w-]*|rethinkdb\w*)\//;
const USUAL_PORTS: Readonly<Record<number, DatabaseKind>> = {
  5432: 'postgres',
  3306: 'mariadb',
  27017: 'mongodb',
  6379: 'redis',
};
const SCHEMES: Readonly<Record<string, DatabaseKind>> = {
  postgres: 'postgres',
  postgresql: 'postgres',
  mysql: 'mariadb',
  mariadb: 'mariadb',
  mongodb: 'mongodb',
  redis: 'redis',
};
/**
 * Matches the stack frames between a driver and its socket: those of Node, and of tracing libraries that wrap
 * `node:net`.
 */
const WRAPPER =
  /^node:(?:net|tls|_tls|internal\/tls)|\/node_modules\/(?:@opentelemetry|@sentry|dd-trace|newrelic)\//;
/** Matches the files of connection pools, which replace a connection that has broken. */
const POOL =
  /\/node_modules\/(?:pg-pool|postgres|knex|tarn|sequelize[\w-]*|generic-pool|mongodb|(?:mysql2?|mariadb)\/lib\/(?:base\/)?pool)\b/i;

/** Matches the start of a database's URL: its scheme, its credentials, its host and its port. */
export const DATABASE_URL =
  /\b(postgres(?:ql)?|mysql|mariadb|mongodb|redis):\/\/([^\s/"'?]*@)?(\[[\da-f:]+\]|[\w.-]+)(?::(\d+))?(?=[/?\s"']|$)/g;

/** The kind of server and the address in a match of {@link DATABASE_URL}. */
export function serverOfUrl([, scheme = '', , host = '', port]: readonly (string | undefined)[]): {
  readonly kind: DatabaseKind;
  readonly address: { readonly host: string; readonly port: number };
} {
  const kind = SCHEMES[scheme] ?? 'postgres';
  const usualPort = Object.keys(USUAL_PORTS).find((each) => USUAL_PORTS[Number(each)] === kind);
  return { kind, address: { host: host.replace(/[[\]]/g, ''), port: Number(port ?? usualPort) } };
}

const LOOPBACK_MONGODB_URL =
  /\b(mongodb:\/\/(?:[^\s/"'?]*@)?127\.0\.0\.1:\d+)(\/[^\s"'?\\]*)?(?:\?([^\s"'\\]*))?/g;

/**
 * Adds `directConnection=true` to each redirected MongoDB URL in a text. Without it, a native client discovers the
 * real addresses of a replica set's members, and connects to them instead of the hub.
 */
export function withDirectConnections(text: string): string {
  return text.replace(LOOPBACK_MONGODB_URL, (_url, server: string, path?: string, query?: string) => {
    const options = query?.split('&').filter((option) => !/^(?:directConnection=|$)/i.test(option)) ?? [];
    return `${server}${path ?? '/'}?${[...options, 'directConnection=true'].join('&')}`;
  });
}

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

/** Whether a connection is opened by a pool, so that it may be broken without harm to later tests. */
export function isOpenedByPool(files: readonly string[]): boolean {
  return files.some((file) => POOL.test(file));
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
