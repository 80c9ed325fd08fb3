import {
  CAPABILITY,
  parseResponse,
  encodeLogin,
  parsePackets,
  encodeQuery,
  rowsOf,
} from '../databases/mariadb/protocol.ts';
import { statementsIn } from '../databases/mariadb/statements-in.ts';
import { quoteIdentifier } from '../databases/mariadb/template.ts';
import type { Dialect } from './dialect.ts';

/** The table that records which files have been applied, as migration tools keep one. */
const TABLE = 'lockstep_migrations';

/**
 * The migration dialect for MariaDB and MySQL. MariaDB commits implicitly at each schema change, so a file is
 * recorded last, in one transaction with the statements that follow its last schema change.
 */
export const mariadbDialect: Dialect = {
  port: 3306,
  user: 'root',
  setupQueries: (database, idleMs) => [
    `use ${quoteIdentifier(database)}`,
    `set autocommit = 0, idle_transaction_timeout = ${Math.ceil(idleMs / 1000)}`,
    `create table if not exists ${TABLE} (name varchar(500) primary key)`,
    `select name from ${TABLE}`,
  ],
  migrationQueries: (name, sql) => [
    ...statementsIn(sql).map(({ text }) => text),
    `insert into ${TABLE} values (${name})`,
    'commit',
  ],
  session(user, _database, write) {
    let buffered: Buffer = Buffer.alloc(0);
    let isGreeted = false;
    return {
      sendQuery: (statement) => write(encodeQuery(statement)),
      receive(data) {
        buffered = Buffer.concat([buffered, data]);
        const { packets, rest } = parsePackets(buffered);
        const response = parseResponse(packets);
        if (!isGreeted && packets.length > 0 && response?.kind !== 'error') {
          [isGreeted, buffered] = [true, rest];
          write(encodeLogin(user, CAPABILITY.namedMethod));
          return null;
        }
        if (response === null) return null;
        buffered = rest;
        if (response.kind === 'error') return response;
        const rows = response.kind === 'rows' ? rowsOf(response) : [];
        return { kind: 'done', column: rows.map((row) => String(Object.values(row)[0])) };
      },
    };
  },
};
