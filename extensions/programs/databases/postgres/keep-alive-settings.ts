import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { SYSTEM_KEEP_ALIVE } from '../../os/tcp/keep-alive.ts';
import type { KeepAliveSettings } from '../../os/tcp/keep-alive.ts';
import type { Server } from './server.ts';
import type { Session } from './session.ts';

/** Matches SQL that may change a TCP keep-alive or user timeout setting. */
export const MENTIONS_KEEP_ALIVE = /tcp_(?:keepalives_|user_timeout)/i;

/** Matches an assignment to such a TCP setting in `SET`, `set_config`, startup options or a catalog. */
const ASSIGNMENT =
  /tcp[_-](keepalives[_-](?:idle|interval|count)|user[_-]timeout)["']?\s*(?:=|to\b|,)\s*'?(?:(\d+)\s*(ms|s|min|h|d)?\b|default)/gi;

const UNITS = { ms: MILLISECOND, s: SECOND, min: 60 * SECOND, h: 3600 * SECOND, d: 86_400 * SECOND } as const;

/** Each setting's socket option and default unit. */
const OPTIONS = {
  idle: ['idle', SECOND],
  interval: ['interval', SECOND],
  count: ['count', 1],
  timeout: ['userTimeout', MILLISECOND],
} as const;

/**
 * Applies the keep-alive assignments in a text to the settings. Lockstep must track them itself, because the
 * real server ignores them on a Unix socket and shows them as 0.
 */
export function withAssignments(before: KeepAliveSettings, text: string): KeepAliveSettings {
  let settings = before;
  for (const [, name = '', digits = '0', unit] of text.matchAll(ASSIGNMENT)) {
    const [option, usualUnit] = OPTIONS[name.toLowerCase().replace(/.*[_-]/, '') as keyof typeof OPTIONS];
    const value =
      Math.min(Number(digits), 2 ** 31) *
      (unit === undefined ? usualUnit : UNITS[unit.toLowerCase() as keyof typeof UNITS]);
    settings = { ...settings, [option]: value || SYSTEM_KEEP_ALIVE[option] };
  }
  return settings;
}

/** Applies the keep-alive assignments in a text to the client's socket. */
export function setKeepAlive(session: Session, text: string): void {
  if (!MENTIONS_KEEP_ALIVE.test(text.replaceAll('-', '_'))) return;
  session.keepAlive = withAssignments(session.keepAlive ?? SYSTEM_KEEP_ALIVE, text);
  session.client.socket._keepAlive(session.keepAlive);
}

/**
 * Returns the `ALTER SYSTEM`, `ALTER DATABASE` and `ALTER ROLE` assignments that apply to a new session, in
 * order of increasing precedence.
 */
export async function storedAssignments(server: Server, user: string, database: string): Promise<string> {
  const literal = (name: string): string =>
    `convert_from(decode('${Buffer.from(name).toString('hex')}', 'hex'), 'utf8')`;
  const query = `select string_agg(assignment, ' ' order by rank) from (
    select name || '=' || setting, -1 from pg_file_settings where applied
    union all select array_to_string(setconfig, ' '), 2 * (setrole <> 0)::int + (setdatabase <> 0)::int from pg_db_role_setting
    where setrole in (0, (select oid from pg_roles where rolname = ${literal(user)}))
    and setdatabase in (0, (select oid from pg_database where datname = ${literal(database)}))) stored (assignment, rank)`;
  return (await server.query(query)) ?? '';
}
