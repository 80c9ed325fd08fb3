import type { DatabaseContents, PostgresRows } from './contents.ts';

type MariadbRow = Readonly<Record<string, string | null | { readonly hex: string }>>;

/** Formats a literal on one line and without `--`, so that no reader of SQL files takes a part of it for a directive. */
const postgresText = (text: string): string =>
  `E'${text
    .replace(/['\\]/g, '$&$&')
    .replaceAll('\n', '\\n')
    .replace(/-(?=-)/g, '-\\')}'`;
const postgresName = (name: string): string => `"${name.replaceAll('"', '""')}"`;
const mariadbName = (name: string): string => `\`${name.replaceAll('`', '``')}\``;

/**
 * Returns an SQL expression for the rows of a PostgreSQL table, as the text of {@link PostgresRows}. `table` is
 * quoted already. `format` calls the output function of a type, whereas a cast to `text` may drop padding.
 */
export function postgresRowsExpression(table: string, columns: readonly string[]): string {
  const values = columns
    .map(postgresName)
    .map((name) => `case when num_nulls(t.${name}) = 0 then format('%s', t.${name}) end as ${name}`);
  return `(select coalesce('{"text":' || array_to_json(array_agg(lockstep_row))::text || '}', '[]')
    from (select ${values.join(', ')} from only ${table} t) lockstep_row)`;
}

/** Whether the rows of a PostgreSQL table have the values of `to_json`, as in files of version 1. */
export function isPostgresJson(rows: string): boolean {
  return rows.startsWith('[') && rows !== '[]';
}

/**
 * Returns statements that replace the rows of the given tables with those of `contents`, without foreign key
 * checks. They must be run by a superuser.
 */
export function refillStatements(
  contents: Pick<DatabaseContents, 'kind' | 'tables'>,
  tables: readonly string[] = Object.keys(contents.tables),
): readonly string[] {
  const rowsOf = (table: string): string => contents.tables[table] ?? '[]';
  if (contents.kind === 'mariadb')
    return ['set foreign_key_checks = 0', ...tables.flatMap((table) => refillMariadb(table, rowsOf(table)))];
  return [
    'set session_replication_role = replica',
    ...tables.flatMap((table) => refillPostgres(table, rowsOf(table))),
  ];
}

function refillPostgres(table: string, text: string): readonly string[] {
  const parsed = JSON.parse(text) as PostgresRows | readonly object[];
  const [first] = 'text' in parsed ? parsed.text : parsed;
  const clear = `delete from only ${table}`;
  if (first === undefined) return [clear];
  const names = Object.keys(first);
  const columns = names.map(postgresName).join(', ');
  // A literal without a type goes through the input function of its column's type.
  const literal = (value: string | null = null): string => (value === null ? 'null' : postgresText(value));
  const source =
    'text' in parsed
      ? `values ${parsed.text.map((row) => `(${names.map((name) => literal(row[name])).join(', ')})`).join(', ')}`
      : `select ${columns} from json_populate_recordset(null::${table}, ${postgresText(text)})`;
  return [clear, `insert into ${table} (${columns}) overriding system value ${source}`];
}

/** The types of MariaDB and MySQL whose values have a text that restores them. Any other is read as bytes. */
const TEXT_TYPE =
  /^(?:(?:tiny|small|medium|big|long)?(?:int|text)|(?:var)?char|decimal|float|double|date|datetime|time|timestamp|year|enum|set|json|uuid|inet[46])$/;

/** A column of a MariaDB table, with its `data_type` of the information schema. */
export interface MariadbColumn {
  readonly name: string;
  readonly type: string;
}

/** Reads the rows of a MariaDB table as {@link DatabaseContents} holds them. An error names the columns that cause it. */
export async function readMariadbRows(
  query: (statement: string) => Promise<readonly Readonly<Record<string, unknown>>[]>,
  table: string,
  columns: readonly MariadbColumn[],
): Promise<string> {
  const selected = columns.map(({ name, type }, at) => {
    const column = mariadbName(name);
    if (!TEXT_TYPE.test(type)) return `hex(cast(${column} as binary)) as c${at}`;
    // The text of a FLOAT has only six digits.
    return `cast(${type === 'float' ? `cast(${column} as double)` : column} as char) as c${at}`;
  });
  const select = (list: readonly string[]) => query(`select ${list.join(', ')} from ${mariadbName(table)}`);
  const rows = await select(selected).catch(async (error: unknown) => {
    const unreadable: string[] = [];
    for (const [at, { name, type }] of columns.entries())
      await select(selected.slice(at, at + 1)).catch(() => unreadable.push(`${table}.${name} (${type})`));
    // If no column is readable, the cause is the table or the connection.
    if (!(error instanceof Error) || [0, columns.length].includes(unreadable.length)) throw error;
    throw new Error(`${unreadable.join(', ')}: ${error.message}`, { cause: error });
  });
  return JSON.stringify(
    rows.map((row) =>
      Object.fromEntries(
        columns.map(({ name, type }, at) => {
          const value = row[`c${at}`] ?? null;
          return [name, !TEXT_TYPE.test(type) && value !== null ? { hex: value } : value];
        }),
      ),
    ),
  );
}

function refillMariadb(table: string, text: string): readonly string[] {
  const rows = JSON.parse(text) as readonly MariadbRow[];
  const clear = `delete from ${mariadbName(table)}`;
  if (rows[0] === undefined) return [clear];
  const columns = Object.keys(rows[0]).map(mariadbName).join(', ');
  const values = rows.map((row) => `(${Object.values(row).map(mariadbValue).join(', ')})`);
  return [clear, `insert into ${mariadbName(table)} (${columns}) values ${values.join(', ')}`];
}

/** Formats a value as a hexadecimal literal, which means the same in every `sql_mode`. */
function mariadbValue(value: MariadbRow[string]): string {
  if (value === null) return 'null';
  if (typeof value === 'string') return `_utf8mb4 x'${Buffer.from(value).toString('hex')}'`;
  return `x'${Buffer.from(value.hex, 'hex').toString('hex')}'`;
}
