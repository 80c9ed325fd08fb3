import type { DatabaseContents } from './contents.ts';

type Row = Readonly<Record<string, string | null | { readonly hex: string }>>;

const postgresText = (text: string): string => `E'${text.replace(/['\\]/g, '$&$&')}'`;
const postgresName = (name: string): string => `"${name.replaceAll('"', '""')}"`;
const mariadbName = (name: string): string => `\`${name.replaceAll('`', '``')}\``;

/**
 * Returns statements that replace the rows of the given tables with those of `contents`, without foreign key
 * checks. They must be run by a superuser.
 */
export function refillStatements(
  contents: DatabaseContents,
  tables: readonly string[] = Object.keys(contents.tables),
): readonly string[] {
  const rowsOf = (table: string): string => contents.tables[table] ?? '[]';
  if (contents.kind === 'mariadb')
    return ['set foreign_key_checks = 0', ...tables.flatMap((table) => refillMariadb(table, rowsOf(table)))];
  return [
    'set session_replication_role = replica',
    ...tables.flatMap((table) => refillPostgres(table, rowsOf(table))),
    ...Object.entries(contents.sequences).map(
      ([name, value]) => `select setval(${postgresText(name)}, ${postgresText(value)})`,
    ),
  ];
}

function refillPostgres(table: string, rows: string): readonly string[] {
  const [first] = JSON.parse(rows) as readonly object[];
  const clear = `delete from only ${table}`;
  if (first === undefined) return [clear];
  const columns = Object.keys(first).map(postgresName).join(', ');
  const source = `json_populate_recordset(null::${table}, ${postgresText(rows)})`;
  return [
    clear,
    `insert into ${table} (${columns}) overriding system value select ${columns} from ${source}`,
  ];
}

function refillMariadb(table: string, text: string): readonly string[] {
  const rows = JSON.parse(text) as readonly Row[];
  const clear = `delete from ${mariadbName(table)}`;
  if (rows[0] === undefined) return [clear];
  const columns = Object.keys(rows[0]).map(mariadbName).join(', ');
  const values = rows.map((row) => `(${Object.values(row).map(mariadbValue).join(', ')})`);
  return [clear, `insert into ${mariadbName(table)} (${columns}) values ${values.join(', ')}`];
}

/** Formats a value as a hexadecimal literal, which means the same in every `sql_mode`. */
function mariadbValue(value: Row[string]): string {
  if (value === null) return 'null';
  if (typeof value === 'string') return `_utf8mb4 x'${Buffer.from(value).toString('hex')}'`;
  return `x'${Buffer.from(value.hex, 'hex').toString('hex')}'`;
}
