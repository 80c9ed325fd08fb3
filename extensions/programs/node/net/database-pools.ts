import type { RunningProgram } from '../../runtime/running-program.ts';

/** The state of a connection pool. */
export interface PoolUsage {
  /** The name of the package that implements the pool, such as `pg`. */
  readonly name: string;
  /** The connections that are checked out. */
  readonly checkedOut: readonly object[];
  /** The number of callers that are waiting for a connection. */
  readonly waiting: number;
}

type Fields = Readonly<Record<string, unknown>>;

/** Describes how to find and inspect the connection pool of one package. */
interface PoolKind {
  readonly name: string;
  readonly file: RegExp;
  /** The name of a pool method that is called whenever a connection is opened or checked out. */
  readonly method: string;
  usage(pool: Fields): Omit<PoolUsage, 'name'>;
}

const KINDS: readonly PoolKind[] = [
  {
    name: 'pg',
    file: /\/node_modules\/pg-pool\/index\.js$/,
    method: '_acquireClient',
    usage: (pool) => ({
      checkedOut: without(
        listOf(pool['_clients']),
        listOf(pool['_idle']).map((idle) => idle['client']),
      ),
      waiting: listOf(pool['_pendingQueue']).length,
    }),
  },
  {
    name: 'mysql2',
    file: /\/node_modules\/mysql2\/lib\/pool\.js$/,
    method: 'getConnection',
    usage: (pool) => ({
      checkedOut: without(listOf(pool['_allConnections']), listOf(pool['_freeConnections'])),
      waiting: listOf(pool['_connectionQueue']).length,
    }),
  },
  {
    name: 'knex',
    file: /\/node_modules\/tarn\/\w+\/Pool\.js$/,
    method: '_tryAcquireOrCreate',
    usage: (pool) => ({
      checkedOut: resourcesIn(pool['used']),
      waiting: listOf(pool['pendingAcquires']).length,
    }),
  },
  {
    name: 'sequelize',
    file: /\/node_modules\/sequelize-pool\/lib\/Pool\.js$/,
    method: '_dispense',
    usage: (pool) => ({
      checkedOut: resourcesIn(pool['_inUseObjects']),
      waiting: listOf(pool['_pendingAcquires']).length,
    }),
  },
];

/** The default ports of PostgreSQL and MariaDB. */
const DATABASE_PORTS: ReadonlySet<unknown> = new Set([5432, 3306]);

const poolsByProgram = new WeakMap<
  RunningProgram,
  { readonly kinds: Set<object>; readonly pools: Map<Fields, PoolKind> }
>();

/**
 * Called when a program opens a connection. If the port is a database's, this instruments the pool classes
 * that the program has loaded, so that each pool is registered when it is next used.
 */
export function watchPools(program: RunningProgram, port: number | string): void {
  if (!DATABASE_PORTS.has(port) || program.loader === null) return;
  const found = poolsByProgram.get(program) ?? { kinds: new Set(), pools: new Map<Fields, PoolKind>() };
  poolsByProgram.set(program, found);
  const modules = program.loader.Module._cache;
  for (const path of Object.keys(modules)) {
    const kind = /pool/i.test(path) ? KINDS.find(({ file }) => file.test(path)) : undefined;
    if (kind === undefined) continue;
    const exported = Object(modules[path]?.exports) as Fields;
    const { prototype } = Object(exported['Pool'] ?? exported) as { readonly prototype?: Fields };
    const method = prototype?.[kind.method];
    if (prototype === undefined || typeof method !== 'function' || found.kinds.has(prototype)) continue;
    found.kinds.add(prototype);
    const value = new Proxy(method, {
      apply(target, pool: Fields, args: unknown[]): unknown {
        found.pools.set(pool, kind);
        return Reflect.apply(target, pool, args);
      },
    });
    Object.defineProperty(prototype, kind.method, { value, writable: true, configurable: true });
  }
}

/**
 * Returns the current usage of each registered connection pool of a program. Reading it has no side effects
 * on the program.
 */
export function poolsOf(program: RunningProgram): readonly PoolUsage[] {
  return Array.from(poolsByProgram.get(program)?.pools ?? [], ([pool, kind]) => ({
    name: kind.name,
    ...kind.usage(pool),
  }));
}

/** The socket of a connection of pg or mysql2; undefined for other drivers. */
export function socketOf(
  connection: object,
): { readonly destroyed: boolean; readonly localPort?: number } | undefined {
  type Wrapper = { readonly stream?: ReturnType<typeof socketOf> };
  const { stream, connection: inner } = connection as Wrapper & { readonly connection?: Wrapper };
  return inner?.stream ?? stream;
}

/**
 * Converts an array, or the double-ended queue of mysql2, to an array. Any other value gives an empty array.
 */
function listOf(value: unknown): readonly Fields[] {
  if (Array.isArray(value)) return value as Fields[];
  return (value as { toArray?(): Fields[] } | undefined)?.toArray?.() ?? [];
}

function without(all: readonly object[], idle: readonly unknown[]): readonly object[] {
  return all.filter((each) => !idle.includes(each));
}

function resourcesIn(value: unknown): readonly object[] {
  return listOf(value).map((each) => Object(each['resource']) as object);
}
