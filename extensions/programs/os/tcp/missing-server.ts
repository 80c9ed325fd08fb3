/**
 * The names of common services, such as SMTP, by their well-known ports. They are used in hints about a
 * missing server.
 */
const SERVERS: Readonly<Record<number, string>> = {
  25: 'SMTP',
  465: 'SMTP',
  587: 'SMTP',
  1025: 'SMTP',
  2379: 'etcd',
  3306: 'MariaDB, the substitute for MySQL,',
  4222: 'NATS',
  5432: 'PostgreSQL',
  5672: 'RabbitMQ',
  6379: 'Redis',
  6432: 'PgBouncer',
  9092: 'Kafka',
  9200: 'Elasticsearch',
  11_211: 'Memcached',
  26_379: 'Redis Sentinel',
  27_017: 'MongoDB',
};

/** For each well-known port whose server Lockstep provides, the call that creates such a node. */
const REAL: Readonly<Record<number, string>> = {
  3306: "mariadb({ database: '…' })",
  5432: 'postgres()',
  6379: 'redis()',
  6432: "pgbouncer({ to: '…' })",
  26_379: "redisSentinel({ monitor: '…' })",
  27_017: 'mongodb()',
};

/** The hint for an unknown host. `port` is absent for a plain DNS query. */
export function missingHostHint(host: string, port?: number): string {
  if (host.includes('.') && (port === 443 || port === 80))
    return `no node has this name: add a stand-in for that service, nodes: { api: httpService({ host: '${host}', … }) }`;
  const key = /^\w+$/.test(host) ? host : `'${host}'`;
  return `no node has this name: ${addServerHint(port, key, host)}`;
}

/** A host to which a program has tried to connect, and that is no node's name. */
export interface MissingHost {
  readonly host: string;
  readonly port: number;
}

/** The entry of a system's `nodes` that stands for a host. Any port that is not well known is taken for that of an HTTP API. */
export function nodeFor({ host, port }: MissingHost): string {
  const keyOf = (name: string): string => (/^[a-z]\w*$/i.test(name) ? name : `'${name}'`);
  const server = SERVERS[port];
  if (server !== undefined && server !== 'SMTP')
    return `${keyOf(host)}: ${REAL[port] ?? `program('./${host.replace(/\..*/, '')}.ts')`}`;
  const key = keyOf(host.replaceAll('.', '-'));
  if (server === 'SMTP') return `${key}: smtpService({ host: '${host}:${port}' })`;
  const name = port === 80 || port === 443 ? host : `${host}:${port}`;
  return `${key}: httpService({ host: '${name}', routes: { 'GET /{path+}': () => ({ body: {} }) } })`;
}

/** The hint for a port without a listener; empty unless the port is a well-known one. */
export function missingServerHint(port: number): string {
  return port in SERVERS
    ? `: ${addServerHint(port, 'db', SERVERS[port] === 'SMTP' ? 'mail' : 'db')}, and connect to it by name`
    : '';
}

function addServerHint(port: number | undefined, key: string, host: string): string {
  const server = SERVERS[port ?? 0] ?? 'that server';
  if (server === 'SMTP') return `add a mock SMTP server, nodes: { mail: smtpService({ host: '${host}' }) }`;
  const real = REAL[port ?? 0];
  if (real !== undefined) return `add ${server} as a node, nodes: { ${key}: ${real} }`;
  return `add ${server} as a node, if only a small stand-in, nodes: { ${key}: program('./${host.replace(/\..*/, '')}.ts') }`;
}
