import type { UnsyncedWrites } from '../shared/kept-writes.ts';
import type { AdminSession } from './admin-session.ts';

const SETTING = 'innodb_flush_log_at_trx_commit';

/** Matches the statements after which the result of {@link findUnsyncedWrites} may differ. */
export const MAY_CHANGE_SYNCS = new RegExp(`${SETTING}|\\bmyisam\\b`, 'i');

const QUERY = `select @@global.${SETTING} as mode, (select min(table_name) from information_schema.tables
  where engine = 'MyISAM' and table_schema not in ('mysql', 'information_schema', 'performance_schema', 'sys')) as name`;

/** Returns why the server does not sync each commit, or null if it does. With the mode 0, any crash loses such commits. */
export async function findUnsyncedWrites(session: AdminSession): Promise<UnsyncedWrites | null> {
  const [{ mode, name } = {}] = await session.selectRows(QUERY);
  if (Number(mode) === 2) return { cause: `${SETTING} is 2`, remedy: 'Set it to 1.' };
  if (typeof name !== 'string') return null;
  return { cause: `MyISAM does not sync the table ${name}`, remedy: 'Use InnoDB.' };
}
