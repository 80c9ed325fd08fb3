import { quoteIdentifier } from '../../../programs/databases/mariadb/template.ts';
import { readMariadbRows, refillStatements } from '../../../programs/databases/shared/contents/refill.ts';
import type { MariadbColumn } from '../../../programs/databases/shared/contents/refill.ts';
import type { SqlAdmin } from '../../../programs/runtime/admin.ts';
import type { Tables } from '../flow/step.ts';
import { MARIADB } from '../../../programs/databases/shared/sql-tokens.ts';
import { exactNumber } from './exact-values.ts';
import { Schema } from './schema.ts';
import type { Row, Store, TableView } from './store.ts';

const IS_TABLE = `table_type in ('BASE TABLE', 'SYSTEM VERSIONED')`;
const COLUMNS = `select c.table_name as owner, column_name as name, data_type as type, extra
  from information_schema.columns c join information_schema.tables t using (table_schema, table_name)
  where table_schema = database() and ${IS_TABLE} and coalesce(generation_expression, '') = '' order by c.table_name, ordinal_position`;
const TRIGGERS = `select trigger_name, event_object_table from information_schema.triggers
  where trigger_schema = database() and event_manipulation <> 'UPDATE' order by action_order, trigger_name`;
const VIEWS = `select table_name, view_definition from information_schema.views where table_schema = database()`;
const ROUTINES = `select routine_name, routine_definition from information_schema.routines where routine_schema = database()`;
const REFERENCES = `select table_name, referenced_table_name from information_schema.referential_constraints where constraint_schema = database()`;
const NUMBER_TYPE = /^(?:(?:tiny|small|medium|big)?int|decimal|float|double)$/;

interface Column extends MariadbColumn {
  readonly isSerial: boolean;
}

/**
 * Returns the `sql_mode` in a row of `SHOW CREATE`, as an SQL expression. A trigger or a routine is parsed and
 * runs in the mode of its creation. Other objects have none.
 */
export function sqlModeOf({ sql_mode: mode }: Row): string {
  return typeof mode === 'string' ? `'${mode}'` : 'default';
}

/**
 * The tables of one MariaDB database. Values are strings, null, or `{ hex }`.
 *
 * Only `read` refreshes the catalog (`tables`, `triggers` and `schema`), so it must precede `write` and
 * `view`.
 */
export class MariadbStore implements Store {
  readonly kind = 'sql';
  readonly hasFixedTables = true;
  schema = new Schema({ tables: [], definitions: [], references: [], uncompared: [] });
  private readonly admin: SqlAdmin;
  private readonly database: string | undefined;
  private readonly covers: (table: string) => boolean;
  private tables = new Map<string, Column[]>();
  /** The names of the tables and views when the catalog was read, or null if it must be read again. */
  private listing: string | null = null;
  /** The triggers that a restore of their table would fire. */
  private triggers: readonly (readonly [name: string, table: string])[] = [];
  /** Each table's rows as JSON, which are read again only when its checksum or the catalog changes. */
  private readonly known = new Map<string, { readonly checksum: unknown; readonly rows: string }>();

  /** Without `database`, the store covers the database that has the node's schema. `covers` selects its tables. */
  constructor(admin: SqlAdmin, database?: string, covers: (table: string) => boolean = () => true) {
    this.covers = covers;
    this.admin = admin;
    this.database = database;
  }

  async otherDatabases(): Promise<ReadonlyMap<string, Store>> {
    const names = this.database === undefined ? await this.admin.otherDatabases?.() : [];
    return new Map(names?.map((name) => [name, new MariadbStore(this.admin, name)]));
  }

  /** Makes the next read notice changed columns and triggers. It notices other names of tables by itself. */
  forgetCatalog(): void {
    this.listing = null;
  }

  async read(): Promise<Tables> {
    const listing = JSON.stringify(await this.query('show full tables'));
    if (listing !== this.listing) await this.readCatalog();
    this.listing = listing;
    const names = [...this.tables.keys()];
    const checksums =
      names.length === 0 ? [] : await this.query(`checksum table ${names.map(quoteIdentifier).join(', ')}`);
    for (const [at, [table, columns]] of [...this.tables].entries()) {
      const checksum = checksums[at]?.['Checksum'];
      if (this.known.get(table)?.checksum === checksum) continue;
      this.known.set(table, {
        checksum,
        rows: await readMariadbRows((text) => this.query(text), table, columns),
      });
    }
    return Object.fromEntries(names.map((table) => [table, this.known.get(table)?.rows ?? '[]']));
  }

  /** The server advances the counter of an AUTO_INCREMENT column beyond the restored ids, and never sets it back. */
  async write(target: Tables, tables: readonly string[]): Promise<void> {
    if (tables.length === 0) return;
    // MariaDB cannot disable triggers.
    const names = this.triggers.flatMap(([name, table]) => (tables.includes(table) ? name : []));
    const triggers = new Map<string, Row>();
    for (const name of names)
      triggers.set(`drop trigger if exists ${quoteIdentifier(name)}`, await this.readTrigger(name));
    try {
      const refill = refillStatements({ kind: 'mariadb', tables: target }, tables);
      await this.change([...triggers.keys(), ...refill], `'no_auto_value_on_zero'`);
    } finally {
      for (const [drop, row] of triggers)
        await this.change([drop, String(row['SQL Original Statement'])], sqlModeOf(row));
    }
  }

  view(table: string, text: string): TableView {
    const columns = this.tables.get(table) ?? [];
    const numbers = columns.filter(({ type }) => NUMBER_TYPE.test(type)).map(({ name }) => name);
    const valueOf = (name: string, value: unknown): unknown =>
      typeof value === 'string' && numbers.includes(name) ? exactNumber(value) : value;
    return {
      name: [this.database ?? [], table].flat().join('.'),
      rows: (JSON.parse(text) as Row[]).map((row) =>
        Object.fromEntries(Object.entries(row).map(([name, value]) => [name, valueOf(name, value)])),
      ),
      serial: columns.filter(({ isSerial }) => isSerial).map(({ name }) => name),
    };
  }

  /** Returns the row of `SHOW CREATE` for a trigger that is about to be dropped. */
  protected async readTrigger(name: string): Promise<Row> {
    return (await this.query(`show create trigger ${quoteIdentifier(name)}`))[0] ?? {};
  }

  /** Runs statements in an `sql_mode`. The session is read-only before and after them. */
  protected async change(statements: readonly string[], sqlMode: string): Promise<void> {
    try {
      for (const each of ['set session transaction read write', `set sql_mode = ${sqlMode}`, ...statements])
        await this.query(each);
    } finally {
      for (const each of ['set sql_mode = default', 'set session transaction read only'])
        await this.query(each);
    }
  }

  private query(statement: string): ReturnType<SqlAdmin['query']> {
    return this.admin.query(statement, this.database);
  }

  private async readCatalog(): Promise<void> {
    const texts = async (query: string): Promise<string[][]> =>
      (await this.query(query)).map((row) => Object.values(row).map(String));
    const pairs = async (query: string): Promise<(readonly [string, string])[]> =>
      (await texts(query)).map(([one = '', other = '']) => [one, other]);
    const tables = new Map<string, Column[]>();
    for (const [owner = '', name = '', type = '', extra = ''] of await texts(COLUMNS))
      if (this.covers(owner))
        tables.set(owner, [
          ...(tables.get(owner) ?? []),
          { name, type, isSerial: extra.includes('auto_increment') },
        ]);
    this.tables = tables;
    this.triggers = await pairs(TRIGGERS);
    this.schema = new Schema(
      {
        tables: [...tables.keys()],
        definitions: [...(await pairs(VIEWS)), ...(await pairs(ROUTINES))],
        references: await pairs(REFERENCES),
        uncompared: [],
      },
      MARIADB,
    );
    this.known.clear();
  }
}
