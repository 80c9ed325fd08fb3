import { randomBytes } from 'node:crypto';
import { quoteIdentifier } from '../../../../programs/api/mariadb.ts';
import type { CopyNames } from '../copy-names.ts';
import { GRANTS, listGrants } from './mariadb-inventory.ts';
import { MariadbError } from './mariadb-session.ts';
import type { MariadbSession } from './mariadb-session.ts';

const GLOBAL_GRANTS = 'select grantee, privilege_type from information_schema.user_privileges';
/** Every account has the privileges of the anonymous user and of the role PUBLIC. */
const PUBLIC_TABLE = `select 1 from (${GRANTS}) g join information_schema.tables t on t.table_schema like g.table_schema
  where grantee regexp '^.?(PUBLIC)?.?(@|$)' limit 1`;
/** Each query returns accounts that have privileges. A server has only one of the tables of roles. */
const PRIVILEGED = [
  `select grantee from (${GRANTS}) g union select grantee from (${GLOBAL_GRANTS}) g where privilege_type <> 'USAGE'`,
  'select user from mysql.procs_priv',
  'select user from mysql.roles_mapping',
  'select to_user from mysql.role_edges',
];

/** An account that has the privileges of the tests' own, but can read and change the data of copies only. */
export interface RestrictedAccount {
  /** The user whose logins it replaces. */
  readonly originalUser: string;
  readonly user: string;
  readonly password: string;
  /** The user and the host, quoted for SQL. */
  readonly quoted: string;
}

const userOf = (grantee: string): string => /^'(.*)'@/.exec(grantee)?.[1] ?? grantee;

/** Creates the restricted form of a session's account. Returns null if the server does not allow that. */
export async function restrictAccount(
  session: MariadbSession,
  { account: user, prefix }: CopyNames,
): Promise<RestrictedAccount | null> {
  const [, originalUser = '', host = ''] =
    /^(.*)@(.*)$/.exec((await session.texts('select current_user()')).join()) ?? [];
  const quoted = `${quoteIdentifier(user)}@${quoteIdentifier(host)}`;
  // The suffix satisfies the usual policies for passwords.
  const password = `${randomBytes(16).toString('hex')}Aa1-`;
  try {
    if (await isOpenToAll(session)) return null;
    await session.query(`create user ${quoted} identified by '${password}'`);
    await session.query(`grant all on \`${prefix}%\`.* to ${quoted} with grant option`);
    // The privileges that a database can have are those on data. The account keeps all others.
    const onData = (await listGrants(session, `${prefix}0`)).map(({ privilege }) => privilege);
    const others = (await session.texts(GLOBAL_GRANTS)).flatMap(([grantee, privilege = '']) =>
      grantee === `'${originalUser}'@'${host}'` && !onData.includes(privilege) ? privilege : [],
    );
    await session.query(`grant ${others.join()} on *.* to ${quoted}`);
  } catch (error) {
    if (error instanceof MariadbError) return null;
    throw error;
  }
  for (const database of ['mysql', 'sys', 'performance_schema'])
    await session.query(`grant select on ${database}.* to ${quoted}`).catch(() => undefined);
  return { originalUser, user, password, quoted };
}

/** Whether every account has privileges on a table, on all databases, or through a role. */
async function isOpenToAll(session: MariadbSession): Promise<boolean> {
  // Only newer versions of MariaDB have the role PUBLIC.
  const grants = (await session.texts('show grants for public').catch(() => [])).flat();
  const isServerWide = (grant: string): boolean =>
    !grant.startsWith('GRANT USAGE ') && (grant.includes(' ON *.* ') || !grant.includes(' ON '));
  // MySQL has mandatory roles instead.
  const roles = (await session.texts('select @@mandatory_roles').catch(() => [])).join('');
  return roles !== '' || grants.some(isServerWide) || (await session.query(PUBLIC_TABLE)).length > 0;
}

/** Returns the names of the users and roles that have any privilege, as far as the session can see them. */
export async function privilegedUsers(session: MariadbSession): Promise<ReadonlySet<string>> {
  const rows = await Promise.all(PRIVILEGED.map((query) => session.texts(query).catch(() => [])));
  return new Set(rows.flat(2).map(userOf));
}

/** Drops the accounts whose user names match. */
export async function dropAccounts(
  session: MariadbSession,
  matches: (user: string) => boolean,
): Promise<void> {
  for (const grantee of new Set((await session.texts(GLOBAL_GRANTS)).map(([each = '']) => each)))
    if (matches(userOf(grantee))) await session.query(`drop user ${grantee}`).catch(() => undefined);
}
