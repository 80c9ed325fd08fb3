import { MessageReader, encodeMessage, encodeStartupMessage } from '../databases/postgres/messages.ts';
import { errorField } from '../databases/postgres/statements.ts';
import type { Dialect } from './dialect.ts';

/** The table that records which files have been applied, as migration tools keep one. */
const TABLE = 'public.lockstep_migrations';

/**
 * The migration dialect for PostgreSQL. Each file runs in one transaction, together with the row that records
 * it.
 */
export const postgresDialect: Dialect = {
  port: 5432,
  user: 'postgres',
  setupQueries: () => [
    `create table if not exists ${TABLE} (name text primary key); select name from ${TABLE}`,
  ],
  migrationQueries: (name, sql, idleMs) => [
    `begin; set local idle_in_transaction_session_timeout = ${idleMs}; insert into ${TABLE} values (${name})`,
    sql,
    'commit',
  ],
  session(user, database, write) {
    const reader = new MessageReader();
    const column: string[] = [];
    write(encodeStartupMessage({ user, database }));
    return {
      sendQuery: (query) => write(encodeMessage({ kind: 'Q', body: Buffer.from(`${query}\0`) })),
      receive(data) {
        for (const { kind, body } of reader.take(data)) {
          if (kind === 'E') return { kind: 'error', message: errorField(body, 'M') };
          // A DataRow starts with the column count (2 bytes) and the first column's length (4 bytes).
          if (kind === 'D') column.push(body.toString('utf8', 6));
          if (kind === 'Z') return { kind: 'done', column: column.splice(0) };
        }
        return null;
      },
    };
  },
};
