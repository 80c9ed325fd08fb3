/** The servers that a service can have in a generated system. */
export type ServerRole = 'postgres' | 'mariadb' | 'mongodb' | 'redis' | 'mail';

/** The SQL servers. */
export type SqlRole = 'postgres' | 'mariadb';

/** The ports on which the node of each server listens. The first is the usual one. */
export const PORTS: Readonly<Record<ServerRole, readonly [number, ...number[]]>> = {
  postgres: [5432],
  mariadb: [3306],
  mongodb: [27_017],
  redis: [6379],
  mail: [1025, 25, 587, 2525],
};

/** The meaning of an environment variable that configures the connection to a server. */
export interface ServerVariable {
  readonly role: ServerRole;
  /** The part of the configuration that the variable holds. An `address` has the form `host:port`. */
  readonly part: 'url' | 'address' | 'host' | 'port' | 'database' | 'user' | 'password' | 'tls';
}

const SCHEMES: readonly (readonly [RegExp, ServerRole])[] = [
  [/^postgres(?:ql)?:\/\//, 'postgres'],
  [/^(?:mysql2?|mariadb):\/\//, 'mariadb'],
  [/^mongodb(?:\+srv)?:\/\//, 'mongodb'],
  [/^rediss?:\/\//, 'redis'],
  [/^smtps?:\/\//, 'mail'],
];

const PARTS: readonly (readonly [RegExp, ServerVariable['part']])[] = [
  [/(?:URL|URI|CONNECTION_STRING)$/, 'url'],
  [/HOST(?:NAME)?$/, 'host'],
  [/(?<!CLIENT_|UI_|WEB_|HTTP_|SUP|RE|EX|IM|TRANS)PORT$/, 'port'],
  [/USER(?:NAME)?$/, 'user'],
  [/PASS(?:WORD)?$/, 'password'],
  [/(?<!IGNORE_)(?:SSL|TLS|SECURE)(?:_ENABLED?)?$/, 'tls'],
  [/(?:DB|DATABASE)_?NAME$|(?:^|(?:SQL|POSTGRES|PG|DB|TYPEORM)_?)(?:DATABASE|DB)$/, 'database'],
];

/**
 * Recognises a variable by its URL scheme, or else by its name. `sql` is the server that a name such as
 * `DB_HOST` refers to.
 */
export function serverVariable(name: string, value: string, sql: SqlRole | null): ServerVariable | null {
  const byScheme = SCHEMES.find(([scheme]) => scheme.test(value))?.[1];
  if (byScheme !== undefined) return { role: byScheme, part: 'url' };
  const role = roleInName(name, sql);
  const part = PARTS.find(([ending]) => ending.test(name.replace(/_(?:TEST|DEV)$/, '')))?.[1];
  if (role === null || part === undefined || value.includes('://')) return null;
  if ((part === 'url' || part === 'host') && /^[\w.-]+:\d+$/.test(value)) return { role, part: 'address' };
  // A value such as `your_redis_url_here` is a placeholder, but a path names a file.
  return part === 'url' && /[:/.]/.test(value) ? null : { role, part };
}

function roleInName(name: string, sql: SqlRole | null): ServerRole | null {
  if (/MONGO_?EXPRESS|^ME_CONFIG|PGADMIN|DYNAMO/.test(name)) return null;
  if (/MONGO/.test(name)) return 'mongodb';
  if (/REDIS|VALKEY/.test(name)) return 'redis';
  if (/SMTP|(?:^|_)E?MAIL(?:ER)?_/.test(name)) return 'mail';
  if (/POSTGRES|^PG|_PG_/.test(name)) return 'postgres';
  if (/MYSQL|MARIA/.test(name)) return 'mariadb';
  return /(?:^|_)(?:DB|DATABASE|TYPEORM|SQL)(?:_|$)/.test(name) ? sql : null;
}
