import { Connection } from '../../../programs/databases/sqlite/connection.ts';
import type { ValueConverters } from '../../../programs/databases/sqlite/values.ts';
import { program } from '../../../programs/runtime/current.ts';
import type { RunningProgram } from '../../../programs/runtime/running-program.ts';
import type { Tables } from '../flow/step.ts';
import { SQLITE } from '../../../programs/databases/shared/sql-tokens.ts';
import { Schema } from './schema.ts';
import type { Row, Store, TableView } from './store.ts';

const READ_WRITE = 2;
const ENABLE_TRIGGER = 1003;
const TABLES = `select name from pragma_table_list where schema = 'main' and type = 'table' and name not like 'sqlite\\_%' escape '\\' order by name`;
const DEFINITIONS = `select name, sql from sqlite_schema where type = 'view'`;
const REFERENCES = `select name, "table" from sqlite_schema, pragma_foreign_key_list(name) where type = 'table'`;
const VIRTUAL_TABLES = `select name from pragma_table_list where schema = 'main' and type = 'virtual'`;
const ROW_IDS = `select t.name as owner, min(c.name) as name from sqlite_schema t, pragma_table_info(t.name) c
  where t.type = 'table' and pk > 0 group by 1 having count(*) = 1 and lower(min(c.type)) = 'integer'`;
const PLAIN: ValueConverters = {
  integer: (value) => (Number.isSafeInteger(Number(value)) ? Number(value) : value),
  blob: (bytes) => bytes,
};

const quoteIdentifier = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** The tables of a program's SQLite database. Large integers are `{ integer }`, infinities are `{ real }`, and blobs are `{ hex }`. */
export class SqliteStore implements Store {
  readonly kind = 'sql';
  readonly hasFixedTables = true;
  schema = new Schema({ tables: [], definitions: [], references: [], uncompared: [] });
  /**
   * The `schema_version` for which `read` has computed `schema` and `rowIds`. It is null before the first.
   */
  private schemaVersion: unknown = null;
  /** The column of each table that is an alias of its row id. */
  private rowIds = new Map<string, string>();
  private readonly path: string;
  /** The program's own connection, which is the only way to reach a database in memory. */
  private own: { readonly connection: Connection; readonly program: RunningProgram } | null = null;

  constructor(path: string) {
    this.path = path;
  }

  /** Notes that the running program has opened the database. */
  onOpen(connection: Connection): void {
    if (this.ownConnection === null) this.own = { connection, program: program() };
  }

  read(): Tables {
    return this.withConnection((connection) => {
      const names = select(connection, TABLES).map((row) => String(row['name']));
      this.readSchema(connection, names);
      return Object.fromEntries(
        names.map((name) => {
          const columns = select(connection, `pragma table_info(${quoteIdentifier(name)})`).map((row) =>
            quoteIdentifier(String(row['name'])),
          );
          return [
            name,
            JSON.stringify(select(connection, `select ${columns.join(', ')} from ${quoteIdentifier(name)}`)),
          ];
        }),
      );
    });
  }

  write(target: Tables, tables: readonly string[]): void {
    if (tables.length === 0) return;
    this.withConnection((connection) => {
      const [{ foreign_keys: checksKeys = 0 } = {}] = select(connection, 'pragma foreign_keys');
      connection.configure(ENABLE_TRIGGER, false);
      connection.execute('pragma foreign_keys = 0; begin');
      try {
        for (const table of tables) refill(connection, table, JSON.parse(target[table] ?? '[]') as Row[]);
        connection.execute('commit');
      } finally {
        if (!connection.isAutocommit) connection.execute('rollback');
        connection.execute(`pragma foreign_keys = ${Number(checksKeys)}`);
        connection.configure(ENABLE_TRIGGER, true);
      }
    });
  }

  view(name: string, text: string): TableView {
    return {
      name,
      rows: JSON.parse(text) as Row[],
      serial: [this.rowIds.get(name) ?? []].flat(),
      reusesIds: true,
    };
  }

  private readSchema(connection: Connection, tables: readonly string[]): void {
    const version = select(connection, 'pragma schema_version')[0]?.['schema_version'];
    if (version === this.schemaVersion) return;
    const pairs = (query: string): (readonly [string, string])[] =>
      select(connection, query)
        .map((row) => Object.values(row).map(String))
        .map(([one = '', other = '']) => [one, other]);
    this.schemaVersion = version;
    this.rowIds = new Map(pairs(ROW_IDS));
    this.schema = new Schema(
      {
        tables,
        definitions: pairs(DEFINITIONS),
        references: pairs(REFERENCES),
        uncompared: pairs(VIRTUAL_TABLES).map(([name]) => `virtual table ${name}`),
      },
      SQLITE,
    );
  }

  private get ownConnection(): Connection | null {
    return this.own?.program === program() && this.own.connection.isOpen ? this.own.connection : null;
  }

  /**
   * Borrows the running program's connection, so `work` must undo its settings, or else opens a temporary
   * one. `SimulatedLab` retries after the error below, which it recognizes by the words `transaction open`.
   */
  private withConnection<T>(work: (connection: Connection) => T): T {
    const own = this.ownConnection;
    if (own?.isAutocommit === false) throw new Error('the service has a transaction open');
    const connection = own ?? new Connection(this.path, READ_WRITE, ({ message }) => new Error(message));
    try {
      return work(connection);
    } finally {
      if (own === null) connection.close();
    }
  }
}

function select(connection: Connection, query: string): readonly Row[] {
  const { statement } = connection.prepare(query);
  const rows: Row[] = [];
  if (statement === null) return rows;
  try {
    while (statement.step()) {
      const names = statement.columnNames();
      rows.push(
        Object.fromEntries(statement.row(PLAIN).map((value, at) => [names[at] ?? '', asJson(value)])),
      );
    }
    return rows;
  } finally {
    statement.finalize();
  }
}

function asJson(value: unknown): unknown {
  if (typeof value === 'bigint') return { integer: String(value) };
  if (value === Infinity || value === -Infinity) return { real: String(value) };
  return value instanceof Uint8Array ? { hex: Buffer.from(value).toString('hex') } : value;
}

function refill(connection: Connection, table: string, rows: readonly Row[]): void {
  connection.execute(`delete from ${quoteIdentifier(table)}`);
  for (const row of rows) {
    const [columns, values] = [Object.keys(row).map(quoteIdentifier), Object.values(row)];
    connection.execute(
      `insert into ${quoteIdentifier(table)} (${columns.join(', ')}) values (${columns.map(() => '?').join(', ')})`,
      (statement) => values.forEach((value, at) => statement.bind(at + 1, fromJson(value))),
    );
  }
}

function fromJson(value: unknown): unknown {
  if (Number.isSafeInteger(value)) return BigInt(value as number);
  if (typeof value !== 'object' || value === null) return value;
  const { integer, real, hex = '' } = value as Readonly<Partial<Record<'integer' | 'real' | 'hex', string>>>;
  if (real !== undefined) return Number(real);
  return integer === undefined ? Buffer.from(hex, 'hex') : BigInt(integer);
}
