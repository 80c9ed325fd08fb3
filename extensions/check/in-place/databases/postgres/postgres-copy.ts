import { quoteIdentifier, quoteLiteral } from '../../../../programs/api/postgres.ts';
import { messageOf } from '../../../../../runner/host/command-error.ts';
import { PostgresStore } from '../../../experiments/state/postgres-store.ts';
import type { Address } from '../../../agent/messages/messages.ts';
import { CopyRefusal, MAX_DATABASE_BYTES, tooLarge } from '../database-server.ts';
import type { DatabaseCopy } from '../database-server.ts';
import { FIRST_USER_OID } from './postgres-inventory.ts';
import { refill } from './postgres-refill.ts';
import { PostgresError, PostgresSession } from './postgres-session.ts';
import type { Role } from './postgres-session.ts';

/** The variable that names a superuser as `user:password`, for tests whose own role may not copy their database. */
export const SUPERUSER_VARIABLE = 'LOCKSTEP_POSTGRES_SUPERUSER';

const DATABASE_IN_USE = '55006';

/**
 * The settings of the store's session. It must not wait for the tests' locks, and must read each value in a form that
 * restores it exactly.
 */
const STORE_SETTINGS = {
  lock_timeout: '500ms',
  statement_timeout: '0',
  row_security: 'off',
  extra_float_digits: '3',
  default_transaction_read_only: 'off',
  default_transaction_isolation: 'read committed',
};
const SEQUENCE_QUERIES = `select format('select format(''select setval(%%L, %%s, %%L)'', %L, last_value, is_called) from %s', oid::regclass, oid::regclass)
  from pg_class where relkind = 'S' and relpersistence <> 't'
    and has_table_privilege(oid, 'select') and has_table_privilege(oid, 'update') and has_schema_privilege(relnamespace, 'usage')`;
/** A file is only read, but a table of any other wrapper may lead to an original. */
const FOREIGN_TABLE = `select ftrelid::regclass from pg_foreign_table join pg_foreign_server s on s.oid = ftserver
  join pg_foreign_data_wrapper w on w.oid = srvfdw where fdwname <> 'file_fdw'`;
const CANNOT_BE_TEMPLATE = `select 1 from pg_database d where datname = current_database()
  and (not pg_has_role(datdba, 'usage') or exists (select from pg_stat_activity where datid = d.oid and pid <> pg_backend_pid()))`;
const USER_OBJECT = `select from pg_depend where objid >= ${FIRST_USER_OID} union all select from pg_default_acl
  union all select from pg_namespace where oid >= ${FIRST_USER_OID} and nspname !~ '^pg_' union all select from pg_largeobject_metadata`;
const HAS_LOCK_WAIT = `select 1 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;

/** The role that makes and restores the copies of a server. */
export interface Admin {
  readonly address: Address;
  readonly role: Role;
  readonly isSuperuser: boolean;
}

/** The copy of a PostgreSQL database. The tests may drop it and create it again under the same name. */
export class PostgresCopy implements DatabaseCopy {
  readonly kind = 'postgres';
  readonly key: string;
  readonly name: string;
  readonly store: PostgresStore;
  readonly session: PostgresSession;

  constructor({ address, role, isSuperuser }: Admin, name: string, mayBePooled = false) {
    this.name = name;
    this.key = `postgres ${name}`;
    this.session = new PostgresSession(address, role, name, STORE_SETTINGS, mayBePooled);
    this.store = new PostgresStore({
      kind: 'postgres',
      query: async (text) => [{ value: await this.session.query(text) }],
      mayBePooled,
      refill: (target, tables) => refill(this.session, isSuperuser, target, tables),
    });
  }

  async saveCounters(): Promise<() => Promise<void>> {
    const { session } = this;
    const queries = await session.list(SEQUENCE_QUERIES);
    const statements = queries.length === 0 ? [] : await session.list(queries.join(' union all '));
    return async () => void (await session.query(statements.join(';')));
  }

  async hasLockWait(): Promise<boolean> {
    return (await this.session.query(HAS_LOCK_WAIT)) !== null;
  }

  disconnect(): void {
    this.session.close();
  }
}

/** @throws {Refusal} if the database of a session is too large */
export async function expectSmall(session: PostgresSession, shownName: string): Promise<void> {
  const bytes = Number(await session.query('select pg_database_size(current_database())'));
  if (bytes > MAX_DATABASE_BYTES) throw tooLarge(shownName, bytes);
}

/**
 * Copies the database of a session, with its owner, its privileges and its settings. `shownName` is the name that the
 * tests use.
 *
 * @throws {Refusal} if it is too large, or cannot be copied
 */
export async function copyDatabase(session: PostgresSession, name: string, shownName: string): Promise<void> {
  const ofSource = `from pg_database where datname = current_database()`;
  await expectSmall(session, shownName);
  const foreignTable = await session.query(FOREIGN_TABLE);
  if (foreignTable !== null)
    throw new CopyRefusal(
      `the database ${shownName} has the foreign table ${foreignTable}, which would reach beyond the copy`,
    );
  const source = (await session.query('select current_database()')) ?? '';
  const owner = (await session.query(`select pg_get_userbyid(datdba) ${ofSource}`)) ?? '';
  const isSuperuser = (await session.query('show is_superuser')) === 'on';
  // Tests often connect to `postgres` only to create their database. An empty one needs neither its owner nor idleness.
  const isBlank =
    source === 'postgres' &&
    (await session.query(`${CANNOT_BE_TEMPLATE} and not exists (${USER_OBJECT})`)) !== null;
  try {
    await session.query(
      `create database ${name} template ${isBlank ? 'template0' : quoteIdentifier(source)} ${isSuperuser ? `owner ${quoteIdentifier(owner)}` : ''}`,
    );
  } catch (error) {
    if (!(error instanceof PostgresError)) throw error;
    const notes =
      error.code === DATABASE_IN_USE
        ? [
            'PostgreSQL copies only an idle database. Close its other sessions, such as those of a running service or of psql.',
          ]
        : [
            `The tests' role must own it and have CREATEDB. Otherwise, name a superuser with ${SUPERUSER_VARIABLE}=user:password.`,
          ];
    throw new CopyRefusal(`the database ${shownName} cannot be copied: ${error.message}`, notes);
  }
  const grants = await session.list(
    `select format('grant %s on database ${name} to %s', privilege_type, case grantee when 0 then 'public' else grantee::regrole::text end)
     from aclexplode((select datacl ${ofSource}))`,
  );
  const settings = await session.list(
    `select setrole::regrole || chr(10) || unnest(setconfig) from pg_db_role_setting where setdatabase = (select oid ${ofSource})`,
  );
  // A copy need not survive a crash, and experiments provoke deadlocks.
  const own = ['synchronous_commit=off', ...(isSuperuser ? ['deadlock_timeout=100ms'] : [])];
  // A list such as `search_path` keeps its meaning only if it is taken from the current value.
  const alterations = [...own.map((setting) => `-\n${setting}`), ...settings].map((text) => {
    const [, role, setting = '', value = ''] = /^(.*?)\n(.*?)=(.*)$/s.exec(text) ?? [];
    const target = role === '-' ? `database ${name}` : `role ${role} in database ${name}`;
    return `select set_config(${quoteLiteral(setting)}, ${quoteLiteral(value)}, true); alter ${target} set ${quoteIdentifier(setting)} from current`;
  });
  try {
    await session.query(
      [
        ...(grants.length === 0 ? [] : [`revoke all on database ${name} from public`]),
        ...grants,
        ...alterations,
      ].join(';'),
    );
  } catch (error) {
    throw new CopyRefusal(`the settings of the database ${shownName} cannot be copied: ${messageOf(error)}`);
  }
}
