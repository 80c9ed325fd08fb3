import { quoteIdentifier } from '../../../../programs/api/mariadb.ts';
import { sqlModeOf } from '../../../experiments/state/mariadb-store.ts';
import type { Checksums } from '../data-guard.ts';
import { MAX_DATABASE_BYTES, tooLarge } from '../database-server.ts';
import type { SchemaObjects } from '../initial-state.ts';
import type { MariadbSession } from './mariadb-session.ts';

/** The objects of the current database, in an order in which all but the views can be created. */
const OBJECTS = [
  `select if(table_type = 'VIEW', 'view', 'table'), table_name from information_schema.tables where table_schema = database() order by table_type <> 'SEQUENCE', 2`,
  `select routine_type, routine_name from information_schema.routines where routine_schema = database()`,
  `select 'trigger', trigger_name from information_schema.triggers where trigger_schema = database() order by action_order`,
];
const SIZE = `select sum(data_length) from information_schema.tables where table_schema = database()`;
/** A query for the privileges on databases and their parts. */
export const GRANTS = `select table_schema, grantee, privilege_type, '' as t, '' as c from information_schema.schema_privileges
  union all select table_schema, grantee, privilege_type, table_name, '' from information_schema.table_privileges
  union all select table_schema, grantee, privilege_type, table_name, column_name from information_schema.column_privileges`;

/** A table, a view, a routine or a trigger. */
export interface SchemaObject {
  readonly type: string;
  readonly name: string;
  /** The statement that creates it. */
  readonly definition: string;
  /** The `sql_mode` that this statement needs, as an SQL expression. */
  readonly sqlMode: string;
}

/** One privilege of an account on a database, or on a part of it. */
export interface Grant {
  /** The name of the database, or a pattern for LIKE. */
  readonly database: string;
  readonly account: string;
  readonly privilege: string;
  /** Formats the privilege for a database, as in ``SELECT on `shop`.*``. */
  on(database: string): string;
}

/** Lists the objects of a database. One that does not exist has none. */
export async function listObjects(
  session: MariadbSession,
  database: string,
): Promise<readonly SchemaObject[]> {
  if (!(await session.databases()).includes(database)) return [];
  const objects: SchemaObject[] = [];
  for (const query of OBJECTS)
    for (const [type = '', name = ''] of await session.texts(query, database)) {
      const [row = {}] = await session.query(`show create ${type} ${quoteIdentifier(name)}`, database);
      const [, definition] =
        Object.entries(row).find(([column]) => /^(?:Create |SQL Original)/.test(column)) ?? [];
      objects.push({ type, name, definition: String(definition), sqlMode: sqlModeOf(row) });
    }
  return objects;
}

/** Lists the privileges that the session can see: all of them, or those that apply to one database. */
export async function listGrants(session: MariadbSession, of?: string): Promise<readonly Grant[]> {
  const condition = of === undefined ? '' : `where x'${Buffer.from(of).toString('hex')}' like table_schema`;
  const rows = await session.texts(`select * from (${GRANTS}) grants ${condition}`);
  return rows.map(([database = '', grantee = '', privilege = '', table = '', column = '']) => ({
    database,
    privilege,
    // A role of MariaDB has no host.
    account: grantee.replace(/@''$/, ''),
    on: (name) =>
      `${privilege} ${column && `(${quoteIdentifier(column)})`} on ${quoteIdentifier(name)}.${table === '' ? '*' : quoteIdentifier(table)}`,
  }));
}

/** @throws {Refusal} if a database is too large */
export async function expectSmall(
  session: MariadbSession,
  database: string,
  shownName: string,
): Promise<void> {
  const bytes = Number((await session.texts(SIZE, database))[0]?.[0]);
  if (bytes > MAX_DATABASE_BYTES) throw tooLarge(shownName, bytes);
}

/** Reads the checksums of a database's objects, with their rows, and of its privileges. */
export async function checksumsOf(session: MariadbSession, database: string): Promise<Checksums> {
  const grants = (await listGrants(session, database)).map((grant) => grant.account + grant.on(database));
  const checksums = new Map([['its privileges', grants.sort().join()]]);
  for (const { type, name, definition } of await listObjects(session, database))
    if (type !== 'table') checksums.set(`${type.toLowerCase()} ${name}`, definition);
    else
      checksums.set(
        name,
        definition + (await session.texts(`checksum table ${quoteIdentifier(name)}`, database)).join(),
      );
  return checksums;
}

/** The objects of a database. The next id of a table is data, and a restore creates each trigger again in other words. */
export function objectsOf(session: MariadbSession, database: string): SchemaObjects {
  return {
    list: async () =>
      new Map(
        (await listObjects(session, database)).map(({ type, name, definition }) => [
          `drop ${type} if exists ${quoteIdentifier(name)}`,
          type === 'trigger' ? '' : definition.replace(/ AUTO_INCREMENT=\d+/, ''),
        ]),
      ),
    drop: (statement) => session.query(statement, database),
  };
}
