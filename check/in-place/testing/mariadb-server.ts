import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { findInstallation } from '../../../programs/databases/mariadb/installation.ts';
import type { RealServer } from '../../../programs/databases/shared/testing/differential.ts';
import { realProcess } from '../../../programs/databases/shared/testing/real-process.ts';
import { writeTree } from '../../../programs/testing/temporary-project.ts';
import { freePort } from '../../../runner/campaign/queue/testing/ports.ts';

const SET_UP = `flush privileges;
create user app@'127.0.0.1' identified by 'secret', admin@'127.0.0.1';
grant all on *.* to app@'127.0.0.1', admin@'127.0.0.1' with grant option;
`;

/** A MariaDB server for the tests of one file. Its users `app` and `admin` may do anything, and `admin` has no password. */
export class TestMariadb {
  /** The URL for `app`, without a database. */
  url = '';
  private server: RealServer | null = null;

  constructor() {
    beforeAll(() => this.start());
    afterAll(() => this.server?.stop());
  }

  private async start(): Promise<void> {
    const { server, systemTables } = findInstallation();
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-in-place-mariadb-'));
    const common = [
      '--no-defaults',
      `--datadir=${folder}`,
      `--user=${userInfo().username}`,
      '--innodb-log-file-size=8M',
    ];
    const input = `create database mysql;\nuse mysql;\n${readFileSync(systemTables, 'utf8')}`;
    execFileSync(server, [...common, '--bootstrap'], { input, stdio: 'pipe' });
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
      [server, ...common, ...network, `--init-file=${folder}/set-up.sql`],
      folder,
      /ready for connections/,
    );
  }
}
