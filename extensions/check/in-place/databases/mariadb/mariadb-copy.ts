import { quoteIdentifier } from '../../../../programs/api/mariadb.ts';
import { MariadbStore, sqlModeOf } from '../../../experiments/state/mariadb-store.ts';
import type { Row } from '../../../experiments/state/store.ts';
import type { DatabaseCopy } from '../database-server.ts';
import { listObjects } from './mariadb-inventory.ts';
import type { SchemaObject } from './mariadb-inventory.ts';
import { MariadbError } from './mariadb-session.ts';
import type { MariadbSession } from './mariadb-session.ts';

const UNKNOWN_DATABASE = 1049;
const TRIGGER_EXISTS = 1359;
/** Matches the tables that MariaDB and MySQL keep in the database `mysql`. */
const SYSTEM_TABLE =
  /^(?:db|user|host|event|func|proc|plugin|servers|component|(?:general|slow)_log|\w+_(?:priv|stats|cost)|(?:help|gtid|slave|replication|ndb|wsrep|spider)_\w+|time_zone\w*|roles_mapping|role_edges|default_roles|global_grants|password_history|transaction_registry)$/;
const COLUMNS = `select table_name, column_name from information_schema.columns
  where table_schema = database() and coalesce(generation_expression, '') = '' order by ordinal_position`;
/** The `sql_mode` for copying a table. It keeps an id of 0, and reads the quotes that `SHOW CREATE` writes. */
const TABLE_MODE = `if(@@global.sql_mode like '%ansi_quotes%', 'no_auto_value_on_zero,ansi_quotes', 'no_auto_value_on_zero')`;
const CHARACTER_SET = `select @@character_set_database, @@collation_database`;
const COUNTERS = `select table_name, auto_increment from information_schema.tables where table_schema = database() and auto_increment is not null`;
/**
 * This query counts the row lock waits of the whole server, because InnoDB's more precise lock tables are cached for
 * too long.
 */
const ROW_LOCK_WAITS = `show global status like 'Innodb_row_lock_current_waits'`;
const OTHER_LOCK_WAITS = `select 1 from information_schema.processlist where db = database() and id <> connection_id() and state like '% lock%'`;

/** A store on the session that all copies of a server share, whose settings it must leave alone. */
class CopyStore extends MariadbStore {
  private readonly run: MariadbCopy['query'];

  constructor(run: MariadbCopy['query'], name: string) {
    super(
      { kind: 'mariadb', query: run },
      undefined,
      (table) => name !== 'mysql' || !SYSTEM_TABLE.test(table),
    );
    this.run = run;
  }

  /** Keeps the store from dropping a trigger that this user cannot create again. The server checks privileges before names. */
  protected override async readTrigger(name: string): Promise<Row> {
    const row = await super.readTrigger(name);
    await this.run(String(row['SQL Original Statement']), sqlModeOf(row)).catch((error: unknown) => {
      if (!(error instanceof MariadbError)) throw error;
      if (error.code !== TRIGGER_EXISTS)
        throw new Error(`the trigger ${name} cannot be suspended: ${error.message}`);
    });
    return row;
  }

  protected override async change(statements: readonly string[], sqlMode: string): Promise<void> {
    for (const statement of statements) await this.run(statement, sqlMode);
  }
}

/** The copy of a database of MariaDB or MySQL. */
export class MariadbCopy implements DatabaseCopy {
  readonly kind = 'mariadb';
  readonly key: string;
  readonly name: string;
  readonly store: MariadbStore;
  /** The copies to which its foreign keys, views, routines and triggers refer. */
  readonly dependencies = new Set<MariadbCopy>();
  private readonly session: MariadbSession;

  constructor(session: MariadbSession, name: string) {
    this.session = session;
    this.name = name;
    this.key = `mariadb ${name}`;
    this.store = new CopyStore((text, sqlMode) => this.query(text, sqlMode), name);
  }

  async saveCounters(): Promise<() => Promise<void>> {
    const read = async (): Promise<readonly (readonly string[])[]> =>
      (await this.query(COUNTERS)).map((row) => Object.values(row).map(String));
    const saved = await read();
    return async () => {
      const current = new Set((await read()).map((row) => row.join()));
      for (const [table = '', next] of saved.filter((row) => !current.has(row.join())))
        await this.query(`alter table ${quoteIdentifier(table)} auto_increment = ${next}`);
    };
  }

  async hasLockWait(): Promise<boolean> {
    const [[, waits] = []] = await this.session.texts(ROW_LOCK_WAITS);
    return Number(waits) > 0 || (await this.query(OTHER_LOCK_WAITS)).length > 0;
  }

  /**
   * Discards the store's cached schema, which the tests may change before they reconnect. The session stays open,
   * because all copies of a server share it.
   */
  disconnect(): void {
    this.store.forgetCatalog();
  }

  /** A database that the tests have dropped, or have not yet created, is empty. */
  async query(text: string, sqlMode?: string): Promise<readonly Row[]> {
    try {
      return await this.session.query(text, this.name, sqlMode);
    } catch (error) {
      if (error instanceof MariadbError && error.code === UNKNOWN_DATABASE) return [];
      throw error;
    }
  }
}

/** A view that has yet to be created in a copy. */
export interface View {
  readonly database: string;
  readonly definition: string;
}

/**
 * Copies the tables, routines and triggers of a database. Returns its views, which may need the copies of other databases.
 * `rewrite` adapts each definition.
 *
 * @throws {MariadbError}
 */
export async function copyDatabase(
  session: MariadbSession,
  source: string,
  database: string,
  rewrite: (object: SchemaObject) => Promise<string>,
): Promise<readonly View[]> {
  const [[characterSet, collation] = []] = await session.texts(CHARACTER_SET, source);
  const columns = await session.texts(COLUMNS, source);
  const views: View[] = [];
  await session.query(`create database ${database} character set ${characterSet} collate ${collation}`);
  for (const object of await listObjects(session, source)) {
    const definition = await rewrite(object);
    if (object.type === 'view') views.push({ database, definition });
    else if (object.type !== 'table') await session.query(definition, database, object.sqlMode);
    else {
      const table = quoteIdentifier(object.name);
      const list = columns
        .flatMap(([owner, column = '']) => (owner === object.name ? quoteIdentifier(column) : []))
        .join(', ');
      for (const statement of [
        definition,
        `insert into ${table} (${list}) select ${list} from ${quoteIdentifier(source)}.${table}`,
      ])
        await session.query(statement, database, TABLE_MODE);
    }
  }
  return views;
}

/** Creates views, each after those that it uses. */
export async function createViews(session: MariadbSession, views: readonly View[]): Promise<void> {
  for (let left = views; left.length > 0;) {
    const failed: { readonly view: View; readonly error: unknown }[] = [];
    for (const view of left)
      await session
        .query(view.definition, view.database)
        .catch((error: unknown) => failed.push({ view, error }));
    if (failed.length === left.length) throw failed[0]?.error;
    left = failed.map(({ view }) => view);
  }
}
