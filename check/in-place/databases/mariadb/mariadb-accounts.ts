import { quoteIdentifier } from '../../../../programs/api/mariadb.ts';
import type { Address } from '../../../agent/messages/messages.ts';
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
/** These authentication methods do not depend on the name of the user. */
const PASSWORD_METHOD = /^(?:mysql_native_password|(?:caching_sha2|sha256)_password|ed25519)$/;

/** An account that has the password of the tests' own, but can read and change the data of copies only. */
export interface RestrictedAccount {
  /** The user whose logins it replaces. */
  readonly originalUser: string;
  readonly user: string;
  /** The user and the host, quoted for SQL. */
  readonly quoted: string;
}

const userOf = (grantee: string): string => /^'(.*)'@/.exec(grantee)?.[1] ?? grantee;

/** Creates the restricted form of a session's account. Returns null if the server does not allow that. */
export async function restrictAccount(
  session: MariadbSession,
  { account: user, prefix }: CopyNames,
  address: Address,
): Promise<RestrictedAccount | null> {
  const [, originalUser = '', host = ''] =
    /^(.*)@(.*)$/.exec((await session.texts('select current_user()')).join()) ?? [];
  const quoted = `${quoteIdentifier(user)}@${quoteIdentifier(host)}`;
  try {
    const definition = (await session.texts('show create user current_user()')).join();
    const hasPassword = [...definition.matchAll(/ (?:VIA|IDENTIFIED WITH|OR) \W?(\w+)/g)].every(
      ([, method = '']) => PASSWORD_METHOD.test(method) || (method === 'unix_socket' && 'port' in address),
    );
    if (!hasPassword || / DEFAULT ROLE /.test(definition) || (await session.query(PUBLIC_TABLE)).length > 0)
      return null;
    await session.query(definition.replace(/^CREATE USER (\W).*?\1@\1.*?\1/, () => `create user ${quoted}`));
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
  return { originalUser, user, quoted };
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
