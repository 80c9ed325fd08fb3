import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { ShopServers, checkedInPlace } from '../../extensions/check/in-place/testing/shop-servers.ts';
import { checked } from '../../extensions/check/testing/projects.ts';
import {
  clientFolder,
  installClients,
} from '../../extensions/programs/databases/shared/testing/install-clients.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../platform/testing/temporary-project.ts';
import { ROOT } from '../documents/testing/readme.ts';

/* A strict rule must pass each of these services without any entry of `accept`, and `check` must fail its broken twin. */

const FILES = Object.fromEntries(
  readdirSync(import.meta.dirname)
    .filter((name) => /\.(?:m[jt]s|sql)$/.test(name))
    .map((name) => [name, readFileSync(join(import.meta.dirname, name), 'utf8')]),
);
const servers = new ShopServers();
let databases = 0;

beforeAll(() => installClients('fastify'), 600_000);

function projectWith(files: ProjectTree = {}): string {
  const packages = ['express', 'ioredis', 'pg', 'tsx'].map((name) => [name, ROOT]);
  const links = [...packages, ['fastify', clientFolder('fastify')]].map(
    ([name, folder]) => [`node_modules/${name}`, `-> ${join(folder, 'node_modules', name)}`] as const,
  );
  return temporaryProject({
    ...FILES,
    'package.json': { type: 'module' },
    ...Object.fromEntries(links),
    ...files,
  });
}

const inPlace = (command: string) => (broken: string) => {
  const name = `app${(databases += 1)}`;
  for (const each of [name, `${name}_test`]) {
    servers.sql(`create database ${each}`);
    servers.sql(FILES['schema.sql'], each);
  }
  const line = `export DATABASE_URL=${servers.url(name)} BROKEN=${broken}; ${command}`;
  return checkedInPlace(projectWith(), line, '--require-complete');
};

const simulated =
  (file: string, nodes = '') =>
  (broken: string) => {
    const system = `import { defineSystem, httpClient, postgres, program, redis } from 'lockstep';
    const env = { DATABASE_URL: 'postgres://app@db/app', REDIS_URL: 'redis://cache', BROKEN: '${broken}' };
    export default defineSystem({
      nodes: { db: postgres({ database: 'app', schema: '../schema.sql' }), ${nodes} app: program('../${file}', { env }), ann: httpClient() },
      requests: { ann: [{ method: 'POST', url: 'http://app:8080/orders', json: { item: 'desk' } }] },
    });`;
    return checked(projectWith({ 'lockstep/system.ts': system }), '--require-complete', '--jobs', '1');
  };

describe.each([
  ["Express's defaults", inPlace('node --test express.mjs'), 'race POST /orders'],
  ["Fastify's defaults", inPlace('node --test fastify.mjs'), 'race POST /bookings'],
  ['tsx', inPlace('node --import tsx --test typed.mts'), 'half-done POST /transfers'],
  ['a separate test database', inPlace('node --test test-database.mjs'), 'race POST /posts/:id/likes'],
  ['logins', inPlace('node --test logins.mjs'), 'race POST /withdrawals'],
  ['a cache', simulated('cache.mjs', 'cache: redis(),'), 'half-done POST /orders'],
  ['a worker', simulated('worker.mjs'), 'half-done POST /orders'],
])('a service with %s', { timeout: 600_000 }, (_name, check, finding) => {
  it('passes', async () => {
    const result = await check('no');
    expect(result, JSON.stringify(result)).toMatchObject({ code: 0, complete: true });
  });

  it('has a broken twin that fails', async () => {
    const result = await check('yes');
    expect(result, JSON.stringify(result)).toMatchObject({
      code: 1,
      ids: [expect.stringContaining(finding)],
    });
  });
});
