import { readFileSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import type { Address } from '../messages/messages.ts';
import { DATABASE_URL, serverOfUrl } from './database-urls.ts';
import { postgresAddressOf } from './redirect-launch.ts';
import type { Launch, PortFor } from './redirect-launch.ts';

const HIDES_ADDRESS = /^(?:-d|--dbname=)?(?:\w+=\S*\s+)*(?:host|hostaddr|port|service)=|^-[a-z]+[hp]$/i;
const OPTION = /^(?:-([hpU])|--(host|port|username)(?:=|$))(.*)$/;
const VARIABLES: Readonly<Record<string, string>> = { h: 'PGHOST', p: 'PGPORT', u: 'PGUSER' };
const FIELD = String.raw`((?:[^:\\\n\r]|\\.)*)`;
const PASSWORD_ENTRY = new RegExp(`^${Array(5).fill(FIELD).join(':')}`, 'gm');

/**
 * Points a client program of PostgreSQL to the hub. The options `-h` and `-p` become variables, so a URL still takes
 * precedence. Returns null if the server is given in another way.
 */
export function redirectPostgresProgram(launch: Launch, portFor: PortFor): Launch | null {
  const env = { ...launch.env };
  const args: string[] = [];
  for (let at = 0; at < launch.args.length; at += 1) {
    const arg = launch.args[at] ?? '';
    const [, short, long = short, value] = OPTION.exec(arg) ?? [];
    const variable = VARIABLES[long?.charAt(0).toLowerCase() ?? ''];
    if (variable === undefined) args.push(arg);
    else env[variable] = value || launch.args[(at += 1)];
  }
  if (env['PGSERVICE'] !== undefined || args.some((arg) => HIDES_ADDRESS.test(arg))) return null;
  const password = env['PGPASSWORD'] || passwordFor({ args, env });
  return {
    args,
    env: {
      ...env,
      ...(password !== undefined && { PGPASSWORD: password }),
      PGHOST: '127.0.0.1',
      PGHOSTADDR: '127.0.0.1',
      PGPORT: String(portFor({ kind: 'postgres', address: postgresAddressOf(env) })),
    },
  };
}

/**
 * Looks the original server up in the password file, where the program would look for the hub. A role has one password
 * for all databases, so the database of an entry does not matter.
 */
function passwordFor({ args, env }: Launch): string | undefined {
  const [url] = args.join(' ').matchAll(DATABASE_URL);
  try {
    const user =
      decodeURIComponent(url?.[2]?.replace(/[:@].*/, '') ?? '') || env['PGUSER'] || userInfo().username;
    const file = readFileSync(env['PGPASSFILE'] ?? join(env['HOME'] ?? homedir(), '.pgpass'), 'utf8');
    return findPassword(file, url === undefined ? postgresAddressOf(env) : serverOfUrl(url).address, user);
  } catch {
    // The program, too, continues without a password file that it cannot read.
    return undefined;
  }
}

/** Returns the password of the first entry in the text of a password file that matches a server and a user. */
export function findPassword(file: string, address: Address, user: string): string | undefined {
  const [host, port] =
    'path' in address ? address.path.split('/.s.PGSQL.') : [address.host, String(address.port)];
  const hosts = ['*', host, ...('path' in address ? ['localhost'] : [])];
  return Array.from(file.matchAll(PASSWORD_ENTRY), (entry) =>
    entry.slice(1).map((field) => field.replace(/\\(.)/g, '$1')),
  ).find(
    (fields) =>
      hosts.includes(fields[0]) && ['*', port].includes(fields[1]) && ['*', user].includes(fields[3] ?? ''),
  )?.[4];
}
