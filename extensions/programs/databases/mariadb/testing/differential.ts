import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import type { DifferentialSubject } from '../../shared/testing/differential.ts';
import { realProcess } from '../../shared/testing/real-process.ts';
import { findInstallation } from '../installation.ts';
import { mariadb } from '../mariadb.ts';
import { clientFolder } from '../../shared/testing/install-clients.ts';

/** MariaDB as the subject of differential tests. Its client must be installed with `installClients`. */
export const MARIADB: DifferentialSubject = {
  client: join(clientFolder('mysql2'), 'sessions.mjs'),
  statements: [
    ...[
      'begin',
      'begin',
      'begin',
      'commit',
      'commit',
      'rollback',
      'savepoint s',
      'rollback to s',
      'select nothing',
    ],
    ...['read committed', 'serializable'].map((level) => `set session transaction isolation level ${level}`),
    ...[1, 2].flatMap((id) => [
      // Not after a `begin`, whose implicit commit would let a blocked session race with it.
      `select balance from accounts where id = ${id} for update`,
      `update accounts set balance = balance + 1 where id = ${id}`,
      `update accounts set balance = balance - 6 where id = ${id}`,
      `insert into orders (name) values ('${id}') returning id`,
    ]),
    ...['select sum(balance) from accounts', 'set autocommit = 0', "insert into jobs values ('mail')"],
  ],
  url: (host) => `mysql://shop@${host}/shop`,
  node: () => mariadb({ database: 'shop' }),
  start(port) {
    const { server, systemTables } = findInstallation();
    const datadir = mkdtempSync(join(tmpdir(), 'lockstep-differential-'));
    const common = ['--no-defaults', `--datadir=${datadir}`, `--user=${userInfo().username}`];
    const sizes = ['--innodb-log-file-size=8M', '--innodb-buffer-pool-size=32M'];
    const input = `create database shop;\ncreate database mysql;\nuse mysql;\n${readFileSync(systemTables, 'utf8')}`;
    execFileSync(server, [...common, ...sizes, '--bootstrap'], { input, stdio: 'pipe' });
    const network = ['--bind-address=127.0.0.1', `--port=${port}`, `--socket=${datadir}/socket`];
    const command = [server, ...common, ...sizes, ...network, '--skip-grant-tables'];
    return realProcess(command, datadir, /ready for connections/);
  },
};
