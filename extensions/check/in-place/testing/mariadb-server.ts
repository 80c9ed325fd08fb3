import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { findInstallation } from '../../../programs/databases/mariadb/installation.ts';
import type { RealServer } from '../../../programs/databases/shared/testing/differential.ts';
import { realProcess } from '../../../programs/databases/shared/testing/real-process.ts';
import { writeTree } from '../../../../platform/testing/temporary-project.ts';
import { freePort } from '../../../../runner/campaign/queue/testing/ports.ts';

const SET_UP = `flush privileges;
create user app@'127.0.0.1' identified by 'secret', admin@'127.0.0.1';
grant all on *.* to app@'127.0.0.1', admin@'127.0.0.1' with grant option;
`;

/** The path of MySQL's server, if the tests are to use that in place of MariaDB. */
const MYSQLD = process.env['MYSQLD'];

/** Whether the server is MySQL. */
export const IS_MYSQL = MYSQLD !== undefined;

/** Creates the system tables in a folder, and returns the command that starts the server there. */
function initialize(folder: string): readonly string[] {
  const common = ['--no-defaults', `--datadir=${folder}`, `--user=${userInfo().username}`];
  if (MYSQLD !== undefined) {
    execFileSync(MYSQLD, [...common, '--initialize-insecure'], { stdio: 'pipe' });
    return [MYSQLD, ...common, '--mysqlx=0'];
  }
  const { server, systemTables } = findInstallation();
  const options = [...common, '--innodb-log-file-size=8M'];
  const input = `create database mysql;\nuse mysql;\n${readFileSync(systemTables, 'utf8')}`;
  execFileSync(server, [...options, '--bootstrap'], { input, stdio: 'pipe' });
  return [server, ...options];
}

/** A server for the tests of one file. Its users `app` and `admin` may do anything, and `admin` has no password. */
export class TestMariadb {
  /** The URL for `app`, without a database. */
  url = '';
  private server: RealServer | null = null;

  constructor() {
    beforeAll(() => this.start());
    afterAll(() => this.server?.stop());
  }

  private async start(): Promise<void> {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-in-place-mariadb-'));
    const command = initialize(folder);
    writeTree(folder, { 'set-up.sql': SET_UP });
    const port = await freePort();
    this.url = `mysql://app:secret@127.0.0.1:${port}`;
    const network = [
      '--bind-address=127.0.0.1',
      `--port=${port}`,
      `--socket=${folder}/socket`,
      '--skip-name-resolve',
    ];
    this.server = await realProcess(
      [...command, ...network, `--init-file=${folder}/set-up.sql`],
      folder,
      /ready for connections/,
    );
  }
}
