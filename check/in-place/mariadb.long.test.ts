import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { findInstallation } from '../../programs/databases/mariadb/installation.ts';
import { clientFolder, installClients } from '../../programs/databases/shared/testing/install-clients.ts';
import { realProcess } from '../../programs/databases/shared/testing/real-process.ts';
import { temporaryProject, writeTree } from '../../programs/testing/temporary-project.ts';
import { freePort } from '../../runner/campaign/queue/testing/ports.ts';
import { checkedInPlace, failedOutput } from './testing/shop-servers.ts';

const SET_UP = `flush privileges;
create user app@'127.0.0.1' identified by 'secret';
grant all on *.* to app@'127.0.0.1';
`;

let url = '';

beforeAll(async () => {
  installClients('mysql2');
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
  url = `mysql://app:secret@127.0.0.1:${port}`;
  const network = [
    '--bind-address=127.0.0.1',
    `--port=${port}`,
    `--socket=${folder}/socket`,
    '--skip-name-resolve',
  ];
  const started = await realProcess(
    [server, ...common, ...network, `--init-file=${folder}/set-up.sql`],
    folder,
    /ready for connections/,
  );
  return () => started.stop();
});

it('finds a race and a half-done request in MariaDB, and leaves the original unchanged', async () => {
  const directory = temporaryProject({
    node_modules: `-> ${join(clientFolder('mysql2'), 'node_modules')}`,
    'test.cjs': readFileSync(join(import.meta.dirname, 'testing/mariadb-shop.cjs'), 'utf8'),
  });
  const run = (step: string): string =>
    execFileSync('node', ['test.cjs', url, step], { cwd: directory, encoding: 'utf8' });
  run('create');
  const before = run('dump');
  const result = await checkedInPlace(directory, `node test.cjs ${url} test`);
  expect(failedOutput(directory, result)).toBe('');
  expect(result).toMatchObject({
    ids: ['half-done POST /orders', 'race POST /orders (items)'],
    checkedRoutes: ['POST /locked', 'POST /orders'],
  });
  expect(run('dump')).toBe(before);
});
