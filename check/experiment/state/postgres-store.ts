import { quoteIdentifier, quoteLiteral } from '../../../programs/databases/postgres/server.ts';
import { refillStatements } from '../../../programs/databases/shared/contents/refill.ts';
import type { SqlAdmin } from '../../../programs/runtime/admin.ts';
import type { Tables } from '../flow/step.ts';
import { FIRST_SERIAL_ID } from './store.ts';
import type { Row, Store } from './store.ts';

const OF_USERS = `c.relpersistence <> 't' and c.relnamespace::regnamespace::text not in ('pg_catalog', 'information_schema')`;
/** Changes with each table and column that is created or dropped. */
const CATALOG_VERSION = `(select count(*) || ' ' || max(xmin::text::bigint) from pg_class where relkind = 'r' and relpersistence <> 't')`;
const CATALOG = `select json_build_object('version', ${CATALOG_VERSION}, 'tables', (
  select coalesce(json_agg(t order by name), '[]') from (
    select c.oid::regclass::text as name, json_agg(attname order by attnum) as columns
    from pg_class c join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = ''
    where relkind = 'r' and ${OF_USERS} group by 1) t))`;
const RAISE_SEQUENCES = `select count(setval(c.oid, greatest(least(${FIRST_SERIAL_ID}, seqmax / 3), pg_sequence_last_value(c.oid), seqmin)))
  from pg_class c join pg_sequence on seqrelid = c.oid where seqincrement > 0 and ${OF_USERS}`;

interface Catalog {
  readonly version: string;
  readonly tables: readonly { readonly name: string; readonly columns: readonly string[] }[];
}

/** The tables of PostgreSQL. Only those are read whose rows have changed. */
export class PostgresStore implements Store {
  readonly kind = 'sql';
  readonly hasFixedTables = true;
  private readonly admin: SqlAdmin;
  private catalog: Catalog | null = null;
  private readonly known = new Map<string, { readonly version: string; readonly rows: string }>();
  private hasRaisedSequences = false;

  constructor(admin: SqlAdmin) {
    this.admin = admin;
  }

  async read(): Promise<Tables> {
    let versions =
      this.catalog === null ? null : await this.json<string[]>('execute versions').catch(() => null);
    if (this.catalog === null || versions === null || versions[0] !== this.catalog.version) {
      this.catalog = await this.readCatalog();
      versions = await this.json<string[]>('execute versions');
    }
    const tables = this.catalog.tables.map((table, at) => ({ ...table, version: versions[at + 1] ?? '' }));
    const changed = tables.filter(({ name, version }) => this.known.get(name)?.version !== version);
    const selects = changed.map(
      ({ name, columns }) =>
        `(select coalesce(json_agg(lockstep_row), '[]')::text from (select ${columns.map(quoteIdentifier).join(', ')} from only ${name}) lockstep_row)`,
    );
    const texts =
      changed.length === 0 ? [] : await this.json<string[]>(`select to_json(array[${selects.join(', ')}])`);
    for (const [at, { name, version }] of changed.entries())
      this.known.set(name, { version, rows: texts[at] ?? '[]' });
    return Object.fromEntries(tables.map(({ name }) => [name, this.known.get(name)?.rows ?? '[]']));
  }

  /** Sequences are never set back, so each experiment gets other ids, and they are seen to be generated. */
  async write(target: Tables, tables: readonly string[]): Promise<void> {
    const contents = { kind: 'postgres', database: '', schema: '', tables: target, sequences: {} } as const;
    const raise = this.hasRaisedSequences ? [] : [RAISE_SEQUENCES];
    if (tables.length + raise.length > 0)
      await this.admin.query([...refillStatements(contents, tables), ...raise].join(';'));
    this.hasRaisedSequences = true;
  }

  view(table: string, text: string): ReturnType<Store['view']> {
    return { name: table.replaceAll('"', ''), rows: JSON.parse(text) as Row[] };
  }

  /** Prepares `versions`: each change of a table changes its number of rows, or the sum of their transaction ids. */
  private async readCatalog(): Promise<Catalog> {
    const catalog = await this.json<Catalog>(CATALOG);
    const versions = catalog.tables.map(
      ({ name }) =>
        `(select ${quoteLiteral(name)}::regclass::oid || ' ' || count(*) || ' ' || coalesce(sum(xmin::text::bigint), 0) from only ${name})`,
    );
    await this.admin.query(
      `deallocate all; prepare versions as select to_json(array[${[CATALOG_VERSION, ...versions].join(', ')}])`,
    );
    this.known.clear();
    this.hasRaisedSequences = false;
    return catalog;
  }

  private async json<T>(statement: string): Promise<T> {
    const [row] = await this.admin.query(statement);
    return JSON.parse(String(row?.['value'])) as T;
  }
}
