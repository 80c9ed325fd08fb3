import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { clientFolder, installClients } from '../../programs/databases/shared/testing/install-clients.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { TestMariadb } from './testing/mariadb-server.ts';
import { checkedInPlace, failedOutput } from './testing/shop-servers.ts';

const server = new TestMariadb();
beforeAll(() => installClients('mysql2'));

it('finds a race and a half-done request in MariaDB, and leaves the original unchanged', async () => {
  const { url } = server;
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
    checkedRoutes: ['POST /counts', 'POST /locked', 'POST /orders'],
  });
  expect(run('dump')).toBe(before);
});

it("interrupts the pool of mariadb's CommonJS bundle, but not its single connection", async () => {
  installClients('mariadb');
  const directory = temporaryProject({
    node_modules: `-> ${join(clientFolder('mariadb'), 'node_modules')}`,
    'test.cjs': readFileSync(join(import.meta.dirname, 'testing/mariadb-pool.cjs'), 'utf8'),
  });
  execFileSync('node', ['test.cjs', server.url, 'create'], { cwd: directory });
  const result = await checkedInPlace(directory, `node test.cjs ${server.url} test`);
  expect(failedOutput(directory, result)).toBe('');
  expect(result).toMatchObject({
    ids: ['half-done POST /pooled'],
    partlyChecked: [{ route: 'POST /single' }],
  });
});
