import { quoteIdentifier, quoteLiteral } from '../../../../programs/api/postgres.ts';
import type { Address } from '../../../agent/messages/messages.ts';
import { CopyTable, Refusal } from '../database-server.ts';
import type { Client, ServerContext } from '../database-server.ts';
import { saveInitialState } from '../initial-state.ts';
import { TaskQueue } from '../peer.ts';
import { PostgresCopy, SUPERUSER_VARIABLE, copyDatabase, expectSmall } from './postgres-copy.ts';
import type { Admin } from './postgres-copy.ts';
import { checksumsOf, objectsOf } from './postgres-inventory.ts';
import { PostgresError, PostgresSession } from './postgres-session.ts';
import type { Role } from './postgres-session.ts';

const ALL_DATABASES = 'select datname from pg_database';
/** The SQLSTATE of a login to a database that does not exist. */
const NO_SUCH_DATABASE = '3D000';

/** The databases that the tests use on one PostgreSQL server: copies, or with `--disposable` the originals. */
export class PostgresDatabases {
  readonly copies = new CopyTable<PostgresCopy>();
  /** The roles that existed when the first copy was made. */
  originalRoles: ReadonlySet<string> = new Set();
  /** The roles in the tests' CREATE ROLE. New ones end with the copies, because the next run could not change them. */
  readonly createdRoles = new Set<string>();
  readonly harmfulRoutines = new Map<string, string>();
  private readonly context: ServerContext;
  /** Copies are made one at a time, because PostgreSQL cannot copy a database in which another session is open. */
  private readonly queue = new TaskQueue();
  private readonly namedSuperuser: Role | null;
  /** The role that makes the copies. It stays null if there are none. */
  private admin: Admin | null = null;

  /** `superuser` is the value of {@link SUPERUSER_VARIABLE}. */
  constructor(context: ServerContext, superuser: string | undefined) {
    this.context = context;
    const [, user, password = ''] = /^([^:]+)(?::(.*))?$/s.exec(superuser ?? '') ?? [];
    this.namedSuperuser = user === undefined ? null : { user, password: () => Promise.resolve(password) };
  }

  /** Returns the client's copy of a database. If the original does not exist, neither does its copy, until the tests create it. */
  copyOf({ owner, address }: Client, clientRole: Role, database: string): Promise<PostgresCopy> {
    // The tests may have learnt the name of a copy from an error, or as part of a longer text.
    const named = [...this.copies.of(owner).values()].find(({ name }) => name === database);
    if (named !== undefined) return Promise.resolve(named);
    const role = this.namedSuperuser ?? clientRole;
    return this.copies.get(owner, database, (source) =>
      this.queue.run(async () =>
        this.context.isDisposable
          ? this.adopt({ address, role }, database)
          : this.copy((this.admin ??= await this.findAdmin({ address, role })), database, source),
      ),
    );
  }

  /** Whether a role owns an original database or a tablespace, or has privileges on one. Null stands for any role that the user can assume. */
  hasSharedObjects(login: Login, role: string | null, as: 'owner' | 'grantee'): Promise<boolean> {
    const query = `select 1 from pg_shdepend where dbid = 0 and deptype = '${as === 'owner' ? 'o' : 'a'}'
      and ${role === null ? `pg_has_role(${quoteLiteral(login.role.user)}, refobjid, 'member')` : `pg_get_userbyid(refobjid) = ${quoteLiteral(role)}`}
      and objid not in (select oid from pg_database where starts_with(datname, '${this.context.names.prefix}'))`;
    return this.queue.run(() =>
      inMaintenanceDatabase(this.admin ?? login, async (session) => (await session.query(query)) !== null),
    );
  }

  /**
   * Returns an original database that depends on a role, if all such databases are originals that the client has a copy
   * of. Without copies, the role could then be dropped.
   */
  async originalThatKeeps({ owner, address }: Client, login: Role, role: string): Promise<string | null> {
    const query = `select coalesce(datname, '') from pg_shdepend
      left join pg_database on pg_database.oid = case classid when 'pg_database'::regclass then objid else dbid end
      where refclassid = 'pg_authid'::regclass and pg_get_userbyid(refobjid) = ${quoteLiteral(role)} group by 1 order by 1`;
    const names = await this.queue.run(() =>
      inMaintenanceDatabase(this.admin ?? { address, role: login }, (session) => session.list(query)),
    );
    return names.every((name) => this.copies.has(owner, name)) ? (names[0] ?? null) : null;
  }

  async removeCopies(): Promise<void> {
    for (const copy of this.copies.all) copy.disconnect();
    if (this.admin === null) return;
    await inMaintenanceDatabase(this.admin, async (session) => {
      for (const name of (await session.list(ALL_DATABASES)).filter((each) =>
        this.context.names.isOwn(each),
      )) {
        // Only the hub connects to a copy, so these are its own sessions, which are still running a statement.
        await session.query(
          `select pg_terminate_backend(pid) from pg_stat_activity where datname = '${name}' and pg_has_role(usesysid, 'usage')`,
        );
        await dropDatabase(session, name);
      }
      // The server keeps a role that another database has come to need.
      for (const role of this.createdRoles.difference(this.originalRoles))
        await session.query(`drop role if exists ${quoteIdentifier(role)}`).catch(() => undefined);
    });
  }

  private async copy(
    admin: Admin,
    database: string,
    source: PostgresCopy | undefined,
  ): Promise<PostgresCopy> {
    const { names, guard } = this.context;
    const name = names.next();
    source?.disconnect();
    await inDatabase(admin, source?.name ?? database, (session) => copyDatabase(session, name, database));
    await guard.watch(
      `PostgreSQL database ${database}`,
      async () => (await inDatabase(admin, database, checksumsOf, { lock_timeout: '5s' })) ?? new Map(),
    );
    return new PostgresCopy(admin, name);
  }

  /** Uses a disposable database in place of a copy. If the tests create it, it is dropped at the end. */
  private async adopt(login: Login, name: string): Promise<PostgresCopy> {
    const existing = await inDatabase(login, name, async (session) => {
      await expectSmall(session, name);
      return adminOf(login, session);
    });
    const database = new PostgresCopy(
      existing ?? (await inMaintenanceDatabase(login, (session) => adminOf(login, session))),
      name,
      true,
    );
    const drop = (): Promise<void> => {
      database.disconnect();
      return inMaintenanceDatabase(login, (session) => dropDatabase(session, name));
    };
    await this.context.guard.restoreAtEnd(`PostgreSQL database ${name}`, async () =>
      existing === null ? drop : saveInitialState(database, objectsOf(database.session)),
    );
    return database;
  }

  /** Finds out what a role may do and which roles exist, and removes the copies that killed runs have left behind. */
  private async findAdmin(login: Login): Promise<Admin> {
    try {
      return await inMaintenanceDatabase(login, async (session) => {
        for (const name of (await session.list(ALL_DATABASES)).filter((each) =>
          this.context.names.isLeftOver(each),
        ))
          await dropDatabase(session, name).catch(() => undefined); // Somebody is looking at it.
        this.originalRoles = new Set(await session.list('select rolname from pg_roles'));
        return adminOf(login, session);
      });
    } catch (error) {
      if (!(error instanceof PostgresError) || login.role !== this.namedSuperuser) throw error;
      throw new Refusal(`the role in ${SUPERUSER_VARIABLE} cannot log in: ${error.message}`);
    }
  }
}

interface Login {
  readonly address: Address;
  readonly role: Role;
}

async function adminOf(login: Login, session: PostgresSession): Promise<Admin> {
  return { ...login, isSuperuser: (await session.query('show is_superuser')) === 'on' };
}

/** Runs work in a session of its own. Returns null if the database does not exist. */
async function inDatabase<T>(
  { address, role }: Login,
  database: string,
  work: (session: PostgresSession) => Promise<T>,
  settings: Readonly<Record<string, string>> = {},
): Promise<T | null> {
  const session = new PostgresSession(address, role, database, settings);
  try {
    return await work(session);
  } catch (error) {
    if (!(error instanceof PostgresError) || error.code !== NO_SUCH_DATABASE) throw error;
    return null;
  } finally {
    session.close();
  }
}

/** Runs work in the database `postgres`, or in `template1` if that has been dropped. */
async function inMaintenanceDatabase<T>(
  login: Login,
  work: (session: PostgresSession) => Promise<T>,
): Promise<T> {
  for (const database of ['postgres', 'template1']) {
    const done = await inDatabase(login, database, async (session) => ({ result: await work(session) }));
    if (done !== null) return done.result;
  }
  throw new Refusal('PostgreSQL has neither the database postgres nor template1');
}

/** Drops a database. The tests may have made it a template, which cannot be dropped. */
async function dropDatabase(session: PostgresSession, name: string): Promise<void> {
  await session.query(`alter database ${quoteIdentifier(name)} is_template false`).catch(() => undefined);
  await session.query(`drop database if exists ${quoteIdentifier(name)}`);
}
