import { ConfigurationError } from '../../../../platform/programs/program-error.ts';
import type { AdminSession } from './admin-session.ts';
import { ADMIN_USER } from './admin-session.ts';

/**
 * The account hosts that can match a simulated client, because all clients reach the real server from its own
 * address.
 */
const MATCHING_HOSTS = ['localhost', '%'];

const MISSING_DEFINERS = `
  select definer from (
    select definer from information_schema.views union select definer from information_schema.triggers
    union select definer from information_schema.routines
  ) definers
  where definer not in (select concat(user, '@', host) collate utf8mb3_bin from mysql.global_priv)`;

function quoteLiteral(text: string): string {
  return `'${text.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`;
}

async function createSuperuser(session: AdminSession, user: string, host: string): Promise<void> {
  const account = `${quoteLiteral(user)}@${quoteLiteral(host)}`;
  await session.execute(`create user ${account}`);
  await session.execute(`grant all on *.* to ${account} with grant option`);
  // Before MariaDB 10.11, SUPER includes that privilege.
  if (user !== 'root' && user !== ADMIN_USER)
    await session.query(`revoke read_only admin on *.* from ${account}`);
}

/** Enables privilege checks in a new server, and creates the built-in accounts. */
export async function createAccounts(session: AdminSession): Promise<void> {
  await session.execute('flush privileges');
  await createSuperuser(session, ADMIN_USER, 'localhost');
  for (const user of ['root', '']) await createSuperuser(session, user, '%');
}

/**
 * Creates accounts for the definers of views, triggers and routines, which a dump does not include. Returns
 * whether any was missing.
 */
export async function createMissingDefiners(session: AdminSession): Promise<boolean> {
  const rows = await session.selectRows(MISSING_DEFINERS);
  for (const { definer } of rows) {
    const [, user = '', host = ''] = /^(.*)@(.*)$/s.exec(String(definer)) ?? [];
    await createSuperuser(session, user, host);
  }
  return rows.length > 0;
}

/**
 * Lets a user log in without a password.
 *
 * @throws {ConfigurationError} if the user's account is limited to hosts that no simulated client has
 */
export async function allowLogin(session: AdminSession, user: string): Promise<void> {
  const accounts = await session.selectRows(
    `select host, super_priv = 'Y' as is_super,
       plugin <> 'mysql_native_password' or authentication_string <> '' or ssl_type <> '' as is_guarded
     from mysql.user where user = ${quoteLiteral(user)} and is_role = 'N'`,
  );
  const matching = accounts.filter(({ Host: host }) => MATCHING_HOSTS.includes(String(host)));
  const other = matching.length === 0 ? accounts.find((account) => account['is_super'] === 0) : undefined;
  if (other !== undefined) {
    const account = `${quoteLiteral(user)}@${quoteLiteral(String(other['Host']))}`;
    throw new ConfigurationError(`mariadb() does not simulate the host of the account ${account}: use '%'`);
  }
  for (const { Host: host } of matching.filter((account) => account['is_guarded'] === 1))
    await session.write(
      `alter user ${quoteLiteral(user)}@${quoteLiteral(String(host))} identified by '' require none`,
    );
}
