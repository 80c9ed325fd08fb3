import { quoteIdentifier, quoteLiteral } from '../../../programs/databases/postgres/server.ts';
import { POSTGRES_SEQUENCES } from '../../../programs/databases/shared/contents/contents.ts';
import type { PostgresRows } from '../../../programs/databases/shared/contents/contents.ts';
import {
  isPostgresJson,
  postgresRowsExpression,
  refillStatements,
} from '../../../programs/databases/shared/contents/refill.ts';
import type { SqlAdmin } from '../../../programs/runtime/admin.ts';
import { SEQUENCES } from '../flow/step.ts';
import type { Tables } from '../flow/step.ts';
import { JSON_NULL, exactNumber, parseExactJson, parsePostgresArray } from './exact-values.ts';
import { CATALOG, CATALOG_VERSION, OF_USERS } from './postgres-catalog.ts';
import type { ColumnKind, PostgresCatalog } from './postgres-catalog.ts';
import { Schema } from './schema.ts';
import type { Store, TableView } from './store.ts';

/** Experiments of version 1 lack the values of sequences, and expect all of them to be beyond the ids of their rows. */
const RAISE_ALL_SEQUENCES = `select count(setval(c.oid, greatest(least(1000000, seqmax / 3), pg_sequence_last_value(c.oid), seqmin)))
  from pg_class c join pg_sequence on seqrelid = c.oid where seqincrement > 0 and ${OF_USERS}`;

const PARSERS: Readonly<Record<ColumnKind, (text: string) => unknown>> = {
  boolean: (text) => text === 't',
  number: exactNumber,
  json: (text) => parseExactJson(text) ?? JSON_NULL,
  array: parsePostgresArray,
  text: (text) => text,
};

/** The connection of a store. By default, it is a superuser's own session. */
export interface PostgresAdmin extends SqlAdmin {
  /** Whether each query may run in another session, so that no statement can be prepared. */
  readonly mayBePooled?: boolean;
  /** Returns the statements that replace the rows of some tables. */
  refill?(target: Tables, tables: readonly string[]): Promise<readonly string[]>;
}

/** The tables of one PostgreSQL database, in the server's own text form. Only those are read whose rows have changed. */
export class PostgresStore implements Store {
  readonly kind = 'sql';
  readonly hasFixedTables = true;
  schema = new Schema({ tables: [], definitions: [], references: [], uncompared: [] });
  private readonly admin: PostgresAdmin;
  private readonly database: string | undefined;
  /**
   * It returns the catalog's version, the sequences, and a version for each of `catalog.tables`, in that
   * order. If it fails, as after a table is dropped, `read` reads the catalog again.
   */
  private versionsQuery = 'execute versions';
  /** The catalog at the last `read`, on which `write` and `view` rely. It is null before the first. */
  private catalog: PostgresCatalog | null = null;
  /** Each table's rows at its last version. `write` leaves it alone, since new rows have a new version. */
  private readonly known = new Map<string, { readonly version: string; readonly rows: string }>();

  /** Without `database`, the store covers the database that has the node's schema. */
  constructor(admin: PostgresAdmin, database?: string) {
    this.admin = admin;
    this.database = database;
  }

  async otherDatabases(): Promise<ReadonlyMap<string, Store>> {
    const names = this.database === undefined ? await this.admin.otherDatabases?.() : [];
    return new Map(names?.map((name) => [name, new PostgresStore(this.admin, name)]));
  }

  async read(): Promise<Tables> {
    let versions =
      this.catalog === null ? null : await this.json<string[]>(this.versionsQuery).catch(() => null);
    if (this.catalog === null || versions === null || versions[0] !== this.catalog.version) {
      this.catalog = await this.readCatalog();
      versions = await this.json<string[]>(this.versionsQuery);
    }
    const [, sequences = '{}', ...ofTables] = versions;
    const tables = this.catalog.tables.map((table, at) => ({ ...table, version: ofTables[at] ?? '' }));
    const changed = tables.filter(({ name, version }) => this.known.get(name)?.version !== version);
    const selects = changed.map(({ name, columns }) =>
      postgresRowsExpression(
        name,
        columns.map((column) => column.name),
      ),
    );
    const texts =
      changed.length === 0 ? [] : await this.json<string[]>(`select to_json(array[${selects.join(', ')}])`);
    for (const [at, { name, version }] of changed.entries())
      this.known.set(name, { version, rows: texts[at] ?? '[]' });
    return {
      ...Object.fromEntries(tables.map(({ name }) => [name, this.known.get(name)?.rows ?? '[]'])),
      [SEQUENCES]: JSON.stringify(JSON.parse(sequences)),
    };
  }

  /**
   * A sequence advances only as far as the restored data need, and is never set back. So each experiment gets other
   * ids, which shows that they are generated, and the service's memory never holds an id that is assigned again.
   * A materialized view cannot be written, so it is computed from the restored tables.
   */
  async write(target: Tables, changed: readonly string[]): Promise<void> {
    const tables = changed.filter((name) => name !== SEQUENCES);
    if (changed.length === 0) return;
    const triggers = (this.catalog?.persistentTriggers ?? []).filter(([table]) => tables.includes(table));
    const statements = [
      ...triggers.map(([table, name]) => `alter table ${table} disable trigger ${name}`),
      ...(this.admin.refill === undefined
        ? refillStatements({ kind: 'postgres', tables: target }, tables)
        : await this.admin.refill(target, tables)),
      ...triggers.map(([table, name, mode]) => `alter table ${table} enable ${mode} trigger ${name}`),
      ...(this.catalog?.materializedViews ?? []).map((view) => `refresh materialized view ${view}`),
      advanceSequences([...recordedValues(target[SEQUENCES]), ...this.highestIds(tables)]),
      ...(tables.some((name) => isPostgresJson(target[name] ?? '[]')) ? [RAISE_ALL_SEQUENCES] : []),
    ];
    await this.admin.query(statements.join(';'), this.database);
  }

  view(table: string, text: string): TableView {
    const columns = this.catalog?.tables.find(({ name }) => name === table)?.columns ?? [];
    const kinds = new Map(columns.map(({ name, kind }) => [name, kind]));
    const rows = table === SEQUENCES || text === '[]' ? [] : (JSON.parse(text) as PostgresRows).text;
    return {
      name: [this.database ?? [], table.replaceAll('"', '')].flat().join('.'),
      rows: rows.map((row) =>
        Object.fromEntries(
          Object.entries(row).map(([name, value]) => [
            name,
            value === null ? null : PARSERS[kinds.get(name) ?? 'text'](value),
          ]),
        ),
      ),
      serial: columns.flatMap(({ name, sequence }) => (sequence === null ? [] : [name])),
    };
  }

  /** The SQL rows `(sequence, value)` for the ids in these tables, which a test may have chosen itself. */
  private highestIds(tables: readonly string[]): readonly string[] {
    return (this.catalog?.tables ?? [])
      .filter(({ name }) => tables.includes(name))
      .flatMap(({ name: table, columns }) =>
        columns.flatMap(({ name, sequence }) =>
          sequence === null
            ? []
            : `(${quoteLiteral(sequence)}, (select max(${quoteIdentifier(name)})::bigint from only ${table}))`,
        ),
      );
  }

  /**
   * Reads the catalog, and prepares the statement `versions`, which detects changed tables. Every change
   * alters a table's number of rows, or the sum of their transaction ids and hashed positions. Within one
   * transaction, only the position of a row changes.
   */
  private async readCatalog(): Promise<PostgresCatalog> {
    const catalog = await this.json<PostgresCatalog>(CATALOG);
    const versions = catalog.tables.map(
      ({ name }) =>
        `(select ${quoteLiteral(name)}::regclass::oid || ' ' || count(*) || ' ' || coalesce(sum(xmin::text::bigint + hashtid(ctid)), 0) from only ${name})`,
    );
    const all = [CATALOG_VERSION, `(${POSTGRES_SEQUENCES})::text`, ...versions];
    const query = `select to_json(array[${all.join(', ')}])`;
    if (this.admin.mayBePooled === true) this.versionsQuery = query;
    else await this.admin.query(`deallocate all; prepare versions as ${query}`, this.database);
    this.known.clear();
    this.schema = new Schema({ ...catalog, tables: catalog.tables.map(({ name }) => name) });
    return catalog;
  }

  private async json<T>(statement: string): Promise<T> {
    const [row] = await this.admin.query(statement, this.database);
    return JSON.parse(String(row?.['value'])) as T;
  }
}

function recordedValues(sequences = '{}'): readonly string[] {
  return Object.entries(JSON.parse(sequences) as Readonly<Record<string, string>>).map(
    ([name, value]) => `(${quoteLiteral(name)}, ${quoteLiteral(value)}::bigint)`,
  );
}

/** Returns a statement that advances each sequence to its highest value among the SQL rows, unless it is beyond that. */
function advanceSequences(values: readonly string[]): string {
  if (values.length === 0) return '';
  return `select count(setval(seqrelid, value)) from (
      select seqrelid, seqincrement, seqstart, seqmin, seqmax, case when seqincrement > 0 then max(value) else min(value) end as value
      from (values ${values.join(', ')}) wanted (name, value) join pg_sequence on seqrelid = to_regclass(name) group by 1, 2, 3, 4, 5) each
    where value between seqmin and seqmax
      and sign(seqincrement) * (value::numeric - coalesce(pg_sequence_last_value(seqrelid), seqstart::numeric - seqincrement)) > 0`;
}
