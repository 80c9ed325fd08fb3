import { quoteIdentifier } from '../../../../programs/api/mariadb.ts';
import { messageOf } from '../../../../../runner/host/command-error.ts';
import { MARIADB } from '../../../../programs/api/sql.ts';
import { CopyRefusal, CopyTable, Refusal, beyondCopy } from '../database-server.ts';
import type { Client, CopyOwner, ServerContext } from '../database-server.ts';
import { saveInitialState } from '../initial-state.ts';
import { TaskQueue } from '../peer.ts';
import { dropAccounts, privilegedUsers, restrictAccount } from './mariadb-accounts.ts';
import type { RestrictedAccount } from './mariadb-accounts.ts';
import { MariadbCopy, copyDatabase, createViews } from './mariadb-copy.ts';
import type { View } from './mariadb-copy.ts';
import { checksumsOf, expectSmall, listGrants, listObjects, objectsOf } from './mariadb-inventory.ts';
import type { SchemaObject } from './mariadb-inventory.ts';
import { SYSTEM_DATABASE } from './mariadb-names.ts';
import type { KnownDatabases } from './mariadb-names.ts';
import type { MariadbSession } from './mariadb-session.ts';
import { MariadbRewriter } from './mariadb-statements.ts';
import type { MariadbContext } from './mariadb-statements.ts';

const OBJECTS = `select schema_name, '' from information_schema.schemata
  union all select table_schema, table_name from information_schema.tables
  union all select routine_schema, routine_name from information_schema.routines`;

/** What the tests' user needs for copies. */
export const PRIVILEGES_ADVICE = [
  "The tests' user needs all privileges on the databases `lockstep\\_copy\\_%`, and must be the definer of all views and routines, or root.",
];

/** A copy that has a name, but no content yet. */
interface Reserved {
  readonly owner: CopyOwner;
  readonly original: string;
  readonly source: string;
}

/** The databases that the tests use on one server of MariaDB or MySQL: copies, or with `--disposable` the originals. */
export class MariadbDatabases {
  readonly copies = new CopyTable<MariadbCopy>();
  readonly queue = new TaskQueue();
  /** The account that replaces that of Lockstep's session in the tests' logins, if the server has allowed one. */
  restricted: RestrictedAccount | null = null;
  /** The users that had privileges before the tests. */
  private privileged: ReadonlySet<string> = new Set();
  private readonly session: MariadbSession;
  private readonly context: ServerContext;
  /** The tables and routines of each original, in lower case. */
  private readonly originals = new Map<string, Set<string>>();
  private readonly originalNames = new Map<string, string>();
  /** Databases may refer to each other, so each copy gets its name before any is filled. */
  private readonly reserved = new Map<MariadbCopy, Reserved>();

  constructor(session: MariadbSession, context: ServerContext) {
    this.session = session;
    this.context = context;
  }

  /** Removes what killed runs have left behind, learns the names of the originals, and restricts the tests' account. */
  async survey(): Promise<void> {
    const { names, isDisposable } = this.context;
    await this.dropCopies((name) => names.isLeftOver(name));
    this.privileged = await privilegedUsers(this.session);
    this.restricted = isDisposable ? null : await restrictAccount(this.session, names);
    if (this.restricted !== null) this.originalNames.set(this.restricted.user, this.restricted.originalUser);
    for (const [database = '', object = ''] of await this.session.texts(OBJECTS))
      if (!SYSTEM_DATABASE.test(database))
        this.originals.set(
          database,
          (this.originals.get(database) ?? new Set<string>()).add(object.toLowerCase()),
        );
  }

  /** Returns the name of a copy's original. Any other name stays as it is. */
  originalOf(name: string): string {
    return this.originalNames.get(name) ?? name;
  }

  /** The context in which a client's statements are rewritten. */
  contextOf(client: Client, restricted: RestrictedAccount | null): MariadbContext {
    const { guard, isDisposable } = this.context;
    return {
      ...this.knownTo(client.owner),
      restrictedAccount: restricted?.quoted ?? null,
      runUnrestricted: (sql) =>
        this.session.query(sql).then(
          () => true,
          () => false,
        ),
      copyOf: (name) => this.use(client, name),
      passedOn: (...command) => guard.passedOn(...command),
      refuse(what) {
        if (!isDisposable) throw beyondCopy(what);
      },
    };
  }

  /** Drops some copies and accounts, and revokes the privileges on them, which the server would keep. */
  async dropCopies(matches: (name: string) => boolean): Promise<void> {
    const { session } = this;
    const grants = (await listGrants(session)).filter(({ database }) => matches(database));
    for (const statement of [
      ...grants.map((grant) => `revoke ${grant.on(grant.database)} from ${grant.account}`),
      ...new Set(
        grants.map(({ database, account }) => `revoke grant option on ${database}.* from ${account}`),
      ),
      ...(await session.databases()).filter(matches).map((name) => `drop database ${name}`),
    ])
      await session.query(statement).catch(() => undefined);
    await dropAccounts(session, matches);
  }

  /** Returns the exact name of an original. The lookup falls back to ignoring letter case, as some servers do. */
  private exactName(name: string): string {
    const original = this.originalOf(name);
    return this.originals.has(original)
      ? original
      : ([...this.originals.keys()].find((each) => each.toLowerCase() === original.toLowerCase()) ??
          original);
  }

  private knownTo(owner: CopyOwner): KnownDatabases {
    return {
      exists: (name) =>
        this.originals.has(this.exactName(name)) || this.copies.has(owner, this.exactName(name)),
      hasPrivileges: (user) => this.privileged.has(user),
      contains: (name, object) =>
        this.originals.get(this.exactName(name))?.has(object.toLowerCase()) === true,
    };
  }

  /** Returns the name of a database's copy. If the original does not exist, neither does its copy, until the tests create it. */
  private async use(client: Client, database: string): Promise<string> {
    const copy = await this.reserve(client.owner, database);
    if (copy === null) return database;
    if (this.reserved.has(copy)) await client.owner.hideTime(() => this.queue.run(() => this.fillReserved()));
    const used = new Set([copy]);
    for (const each of used) {
      for (const dependency of each.dependencies) used.add(dependency);
      await client.use(each);
    }
    return this.context.isDisposable ? database : copy.name;
  }

  /** Returns null for a database of the server itself. A disposable `mysql` may hold tables of the service, though. */
  private async reserve(owner: CopyOwner, database: string): Promise<MariadbCopy | null> {
    const { names, isDisposable } = this.context;
    if (SYSTEM_DATABASE.test(database) && !(isDisposable && database === 'mysql')) return null;
    const original = this.exactName(database);
    return this.copies.get(owner, original, (parent) => {
      const copy = new MariadbCopy(this.session, isDisposable ? original : names.next());
      this.originalNames.set(copy.name, original);
      this.reserved.set(copy, { owner, original, source: parent?.name ?? original });
      return Promise.resolve(copy);
    });
  }

  private async fillReserved(): Promise<void> {
    const filled = new Map<MariadbCopy, readonly View[]>();
    let database = '';
    try {
      // A Map also iterates over the entries that are added meanwhile.
      for (const [copy, reserved] of this.reserved) {
        database = reserved.original;
        if (this.context.isDisposable) await this.adopt(copy, reserved);
        filled.set(copy, this.context.isDisposable ? [] : await this.fill(copy, reserved));
      }
      await createViews(this.session, [...filled.values()].flat());
    } catch (error) {
      if (error instanceof Refusal || this.context.isDisposable) throw error;
      throw new CopyRefusal(
        `the database ${database} cannot be copied: ${messageOf(error)}`,
        PRIVILEGES_ADVICE,
      );
    }
    for (const copy of filled.keys()) this.reserved.delete(copy);
  }

  private async fill(copy: MariadbCopy, reserved: Reserved): Promise<readonly View[]> {
    const { session } = this;
    const { original, source } = reserved;
    let views: readonly View[] = [];
    if ((await session.databases()).includes(source)) {
      await expectSmall(session, source, original);
      views = await copyDatabase(session, source, copy.name, (object) =>
        this.rewriteDefinition(object, copy, reserved),
      );
    }
    // If a privilege cannot be granted, the run is refused as soon as its account is denied access.
    for (const grant of await listGrants(session, source))
      await session.query(`grant ${grant.on(copy.name)} to ${grant.account}`).catch(() => undefined);
    await this.context.guard.watch(`MySQL database ${original}`, () => checksumsOf(session, original));
    return views;
  }

  /** Uses a disposable database in place of a copy. If the tests create it, it is dropped at the end. */
  private async adopt(database: MariadbCopy, reserved: Reserved): Promise<void> {
    const { session } = this;
    const { name } = database;
    const exists = (await session.databases()).includes(name);
    if (exists) await expectSmall(session, name, name);
    await this.context.guard.restoreAtEnd(`MySQL database ${name}`, async () => {
      if (!exists)
        return async () => {
          if ((await session.databases()).includes(name))
            await session.query(`drop database ${quoteIdentifier(name)}`);
        };
      for (const object of await listObjects(session, name))
        await this.rewriteDefinition(object, database, reserved);
      return saveInitialState(database, objectsOf(session, name));
    });
  }

  /** Lets a foreign key, a view, a routine or a trigger refer to copies, which become dependencies of its own copy. */
  private async rewriteDefinition(
    object: SchemaObject,
    copy: MariadbCopy,
    { owner, original }: Reserved,
  ): Promise<string> {
    // The rewriter could miss the name of an original in these dialects.
    const dialect = /ORACLE|MSSQL/.exec(object.sqlMode)?.[0];
    if (dialect !== undefined && !this.context.isDisposable)
      throw new CopyRefusal(
        `the database ${original} cannot be copied: ${object.name} has the sql_mode ${dialect}`,
      );
    const rewriter = new MariadbRewriter({
      ...this.knownTo(owner),
      copyOf: async (name) => {
        const other = await this.reserve(owner, name);
        if (other !== null) copy.dependencies.add(other);
        return other?.name ?? name;
      },
      restrictedAccount: this.restricted?.quoted ?? null,
      runUnrestricted: () => Promise.resolve(false),
      passedOn: () => undefined,
      refuse: (what) => {
        if (!this.context.isDisposable)
          throw new CopyRefusal(`the database ${original} has ${what}, which would reach beyond the copy`);
      },
    });
    const hasBackslashEscapes = !object.sqlMode.includes('NO_BACKSLASH_ESCAPES');
    return (await rewriter.rewrite(object.definition, { ...MARIADB, hasBackslashEscapes })).sql;
  }
}
