import { quoteIdentifier } from '../../../programs/databases/mariadb/template.ts';
import { refillStatements } from '../../../programs/databases/shared/contents/refill.ts';
import type { SqlAdmin } from '../../../programs/runtime/admin.ts';
import type { Tables } from '../flow/step.ts';
import { FIRST_SERIAL_ID } from './store.ts';
import type { Row, Store } from './store.ts';

const COLUMNS = `select c.table_name as owner, column_name as name, data_type as type, extra
  from information_schema.columns c join information_schema.tables t using (table_schema, table_name)
  where table_schema = database() and table_type = 'BASE TABLE' and is_generated = 'NEVER' order by c.table_name, ordinal_position`;
const TRIGGERS = `select trigger_name as name from information_schema.triggers where trigger_schema = database() order by action_order, trigger_name`;
const BINARY = /blob|binary|^bit$|geometry|point|polygon|linestring/;

interface Column {
  readonly name: string;
  readonly isBinary: boolean;
  readonly isSerial: boolean;
}

/** The tables of MariaDB. Values are strings, null, or `{ hex }`. */
export class MariadbStore implements Store {
  readonly kind = 'sql';
  readonly hasFixedTables = true;
  private readonly admin: SqlAdmin;
  private tables = new Map<string, Column[]>();
  private triggers: readonly string[] = [];
  private readonly known = new Map<string, { readonly checksum: unknown; readonly rows: string }>();
  private hasRaisedIds = false;

  constructor(admin: SqlAdmin) {
    this.admin = admin;
  }

  async read(): Promise<Tables> {
    const { admin } = this;
    const existing = await admin.query(`show full tables where table_type = 'BASE TABLE'`);
    if (existing.length !== this.tables.size) await this.readCatalog();
    const names = [...this.tables.keys()];
    const checksums =
      names.length === 0 ? [] : await admin.query(`checksum table ${names.map(quoteIdentifier).join(', ')}`);
    for (const [at, table] of names.entries()) {
      const checksum = checksums[at]?.['Checksum'];
      if (this.known.get(table)?.checksum !== checksum)
        this.known.set(table, { checksum, rows: await this.rowsOf(table) });
    }
    return Object.fromEntries(names.map((table) => [table, this.known.get(table)?.rows ?? '[]']));
  }

  async write(target: Tables, tables: readonly string[]): Promise<void> {
    if (tables.length === 0 && this.hasRaisedIds) return;
    const contents = { kind: 'mariadb', database: '', schema: '', tables: target, sequences: {} } as const;
    const serial = this.hasRaisedIds
      ? []
      : [...this.tables].filter(([, columns]) => columns.some(({ isSerial }) => isSerial));
    // MariaDB cannot disable triggers.
    const triggers = [];
    for (const name of this.triggers)
      triggers.push((await this.admin.query(`show create trigger ${quoteIdentifier(name)}`))[0]);
    const run = async (statements: readonly string[]): Promise<void> => {
      for (const statement of statements) await this.admin.query(statement);
    };
    await run(['set session transaction read write', `set sql_mode = 'no_auto_value_on_zero'`]);
    try {
      await run(this.triggers.map((name) => `drop trigger ${quoteIdentifier(name)}`));
      await run(refillStatements(contents, tables));
      await run(
        serial.map(([table]) => `alter table ${quoteIdentifier(table)} auto_increment = ${FIRST_SERIAL_ID}`),
      );
      this.hasRaisedIds = true;
    } finally {
      const create = triggers.map((row) =>
        String(row?.['SQL Original Statement']).replace(/^create (?:or replace )?/i, 'create or replace '),
      );
      await run(['set sql_mode = default', ...create, 'set session transaction read only']);
    }
  }

  view(name: string, text: string): ReturnType<Store['view']> {
    return { name, rows: JSON.parse(text) as Row[] };
  }

  private async readCatalog(): Promise<void> {
    const tables = new Map<string, Column[]>();
    for (const row of await this.admin.query(COLUMNS)) {
      const [owner = '', name = '', type = '', extra = ''] = Object.values(row).map(String);
      const isSerial = extra.includes('auto_increment') && /^(?:int|bigint|mediumint)$/.test(type);
      tables.set(owner, [...(tables.get(owner) ?? []), { name, isBinary: BINARY.test(type), isSerial }]);
    }
    this.tables = tables;
    this.triggers = (await this.admin.query(TRIGGERS)).map((row) => String(row['name']));
    this.known.clear();
    this.hasRaisedIds = false;
  }

  private async rowsOf(table: string): Promise<string> {
    const columns = this.tables.get(table) ?? [];
    const selected = columns.map(({ name, isBinary }, at) =>
      isBinary
        ? `hex(concat(${quoteIdentifier(name)})) as c${at}`
        : `cast(${quoteIdentifier(name)} as char) as c${at}`,
    );
    const rows = await this.admin.query(`select ${selected.join(', ')} from ${quoteIdentifier(table)}`);
    return JSON.stringify(
      rows.map((row) =>
        Object.fromEntries(
          columns.map(({ name, isBinary }, at) => {
            const value = row[`c${at}`] ?? null;
            return [name, isBinary && value !== null ? { hex: value } : value];
          }),
        ),
      ),
    );
  }
}
