import { quoteIdentifier } from '../../../../programs/databases/mariadb/template.ts';
import { MariadbStore } from '../../../experiment/state/mariadb-store.ts';
import { MAX_DATABASE_BYTES, tooLarge } from '../database-server.ts';
import type { DatabaseCopy } from '../database-server.ts';
import type { MariadbSession } from './mariadb-session.ts';

const TABLES = `select table_name, table_type, coalesce(data_length, 0) from information_schema.tables where table_schema = database()`;
const COLUMNS = `select table_name, column_name from information_schema.columns
  where table_schema = database() and coalesce(generation_expression, '') = '' order by ordinal_position`;
const ROUTINES = `select routine_type, routine_name from information_schema.routines where routine_schema = database()`;
const TRIGGERS = `select 'trigger', trigger_name from information_schema.triggers where trigger_schema = database() order by action_order`;
const CHARACTER_SET = `select @@character_set_database, @@collation_database`;
const COUNTERS = `select table_name, auto_increment from information_schema.tables where table_schema = database() and auto_increment is not null`;
/**
 * This query counts the row lock waits of the whole server, because InnoDB's more precise lock tables are cached for
 * too long.
 */
const ROW_LOCK_WAITS = `show global status like 'Innodb_row_lock_current_waits'`;
const OTHER_LOCK_WAITS = `select 1 from information_schema.processlist where db = database() and id <> connection_id() and state like '% lock%'`;

/** The copy of a database of MariaDB or MySQL. */
export class MariadbCopy implements DatabaseCopy {
  readonly kind = 'mariadb';
  readonly key: string;
  readonly name: string;
  store: MariadbStore;
  private readonly session: MariadbSession;

  constructor(session: MariadbSession, name: string) {
    this.session = session;
    this.name = name;
    this.key = `mariadb ${name}`;
    this.store = this.newStore();
  }

  async saveCounters(): Promise<() => Promise<void>> {
    const { session, name } = this;
    const saved = await session.texts(COUNTERS, name);
    return async () => {
      const current = new Set((await session.texts(COUNTERS, name)).map((row) => row.join()));
      for (const [table = '', next] of saved.filter((row) => !current.has(row.join())))
        await session.query(`alter table ${quoteIdentifier(table)} auto_increment = ${next}`, name);
    };
  }

  async hasLockWait(): Promise<boolean> {
    const [[, waits] = []] = await this.session.texts(ROW_LOCK_WAITS);
    return Number(waits) > 0 || (await this.session.query(OTHER_LOCK_WAITS, this.name)).length > 0;
  }

  /**
   * Discards the store's cached schema, which the tests may change before they reconnect. The session stays open,
   * because all copies of a server share it.
   */
  disconnect(): void {
    this.store = this.newStore();
  }

  /**
   * Creates a store on the shared session. It skips the store's switch to read-only mode, which would affect other
   * copies. It also omits `or replace`, which MySQL lacks for triggers and which is not needed after the store has
   * dropped them.
   */
  private newStore(): MariadbStore {
    return new MariadbStore({
      kind: 'mariadb',
      query: async (text) =>
        text.startsWith('set session transaction')
          ? []
          : this.session.query(text.replace(/^create or replace /, 'create '), this.name),
    });
  }
}

/**
 * Copies the tables, views, routines and triggers of a database. `shownName` is the name that the tests use.
 *
 * @throws {Refusal} if it is too large
 * @throws {Error} with the server's message
 */
export async function copyDatabase(
  session: MariadbSession,
  source: string,
  name: string,
  shownName: string,
): Promise<void> {
  const tables = await session.texts(TABLES, source);
  const bytes = tables.reduce((sum, [, , length]) => sum + Number(length), 0);
  if (bytes > MAX_DATABASE_BYTES) throw tooLarge(shownName, bytes);
  const [[characterSet, collation] = []] = await session.texts(CHARACTER_SET, source);
  const columns = await session.texts(COLUMNS, source);
  // A table may have the name of its database, and then qualifies its own columns.
  const columnsOf = (table: string): string =>
    columns
      .flatMap(([owner, column = '']) => (owner === table ? column.replace(/\W/g, '\\$&') : []))
      .join('|') || '(?!)';
  const qualifier = new RegExp(
    String.raw`(?<![\w$.\x60])(\x60?)${source.replace(/\W/g, '\\$&')}\1\.(?!\x60?(?:${columnsOf(source)})\b)`,
    'g',
  );
  const create = async (type: string, object: string): Promise<void> => {
    const [row = {}] = await session.query(`show create ${type} ${quoteIdentifier(object)}`, source);
    const [, definition = ''] =
      Object.entries(row).find(([column]) => /^(?:Create |SQL Original)/.test(column)) ?? [];
    await session.query(String(definition).replace(qualifier, `${name}.`), name);
  };

  await session.query(`create database ${name} character set ${characterSet} collate ${collation}`);
  await session.query(`set sql_mode = 'no_auto_value_on_zero'`);
  for (const [table = ''] of tables.filter(([, each]) => each !== 'VIEW')) {
    await create('table', table);
    const list = columns
      .flatMap(([owner, column = '']) => (owner === table ? quoteIdentifier(column) : []))
      .join(', ');
    await session.query(
      `insert into ${quoteIdentifier(table)} (${list}) select ${list} from ${quoteIdentifier(source)}.${quoteIdentifier(table)}`,
      name,
    );
  }
  await session.query('set sql_mode = default');
  for (const [type = '', object = ''] of [
    ...(await session.texts(ROUTINES, source)),
    ...(await session.texts(TRIGGERS, source)),
  ])
    await create(type, object);
  // A view can be created only after the views that it uses.
  for (let left = tables.filter(([, type]) => type === 'VIEW'); left.length > 0;) {
    const failed: { readonly view: readonly string[]; readonly error: unknown }[] = [];
    for (const view of left)
      await create('view', view[0] ?? '').catch((error: unknown) => failed.push({ view, error }));
    if (failed.length === left.length) throw failed[0]?.error;
    left = failed.map(({ view }) => view);
  }
}
