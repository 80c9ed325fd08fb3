import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findExecutable } from '../../programs/databases/shared/server/launcher.ts';
import { realProcess } from '../../programs/databases/shared/testing/real-process.ts';
import { writeTree } from '../../../platform/testing/temporary-project.ts';
import { freePort } from '../../../runner/campaign/queue/testing/ports.ts';
import { lockstep } from '../testing/projects.ts';
import { recordingServer } from './testing/recording-server.ts';
import { SHOP_RACE, ShopServers, failedOutput, shopProject } from './testing/shop-servers.ts';
import { runSql } from './testing/sql-clients.ts';
import { throughHub } from './testing/through-hub.ts';

const servers = new ShopServers();

/** Starts PgBouncer in front of the shop's database, and returns its URL for the role `app`. */
async function startPooler(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-in-place-pooler-'));
  chmodSync(folder, 0o755);
  const port = await freePort();
  const settings = [
    '[databases]',
    `store = host=127.0.0.1 port=${new URL(servers.url('shop')).port} dbname=shop user=app`,
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${port}`,
    'unix_socket_dir =',
    'auth_type = any',
    'pool_mode = transaction',
    'server_round_robin = 1',
    process.getuid?.() === 0 ? 'user = nobody' : '',
  ];
  writeTree(folder, { ini: settings.join('\n') });
  const pooler = await realProcess(
    [findExecutable('pgbouncer', 'this test', ''), join(folder, 'ini')],
    folder,
    /process up/,
  );
  onTestFinished(() => pooler.stop());
  return `postgres://app@127.0.0.1:${port}/store`;
}

it('works through a pooler for a role that owns nothing, isolates the experiments, and restores the data', async () => {
  servers.sql(`create role app login; grant select, insert, update, delete on all tables in schema public to app;
    grant all on orders_id_seq to app; create table secrets (id int); update items set stock = 1`);
  servers.redis('SET', 'runs', '5');
  const payments = await recordingServer((socket) =>
    socket.on('data', () => socket.write('HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n')),
  );
  const directory = shopProject(`login.userOf = () => 'ann';
    assert.equal(await new (require('ioredis'))(process.env.REDIS_URL).incr('runs'), 6);
    routes['/pay'] = () => fetch('http://127.0.0.1:${payments.port}/charges').catch(() => {}).then(routes['/visits']);
    await withShop(async (post) => {
      assert.deepEqual(await post('/orders', { item: 'lamp' }), [201, { id: 4 }]);
      assert.deepEqual(await post('/pay'), [200, { value: 43 }]);
    });
    for (let i = 0; i < 9; i += 1) assert.deepEqual(await query('show lock_timeout'), [{ lock_timeout: '0' }]);`);
  const line = `DATABASE_URL=${await startPooler()} node test.cjs`;
  const before = servers.dump();

  const refused = await lockstep(directory, 'check', '--in-place', '--', `${servers.variables} ${line}`);
  expect(refused.stderr).toMatch(/a pooler[^]*--disposable/);

  const result = await servers.check(directory, line, '--disposable');
  expect(failedOutput(directory, result)).toBe('');
  expect(result).toMatchObject({ ids: [SHOP_RACE], warnings: [], uncompared: ['unreadable table secrets'] });
  expect(result.findings[0]?.repeat).toContain('--disposable');
  expect(payments.count('/charges')).toBe(0);
  expect(servers.dump()).toEqual(before);
  expect(servers.redis('GET', 'runs')).toBe('5');
});

it('drops what a migration has added, so that it can run again', async () => {
  const before = servers.dump();
  const migration = `create schema extra; create type mood as enum ('good'); create type pair as (a int); create domain price as int;
    create table reviews (id serial primary key, item text references items, mood mood); create index on orders (item);
    create view stocks as select stock from items; create function noop() returns trigger language plpgsql as 'begin return new; end';
    create trigger noop after insert on orders execute function noop(); create extension pgcrypto; truncate orders restart identity`;
  const end = await throughHub(
    servers.url('shop'),
    (url) => runSql(url, migration, 'create database "Scratch"'),
    true,
  );
  expect(end).toEqual({ warnings: [], refusals: [] });
  expect(servers.dump()).toBe(before);
});

it('leaves a database whose tables the tests have altered as it is, and says so', async () => {
  const { warnings } = await throughHub(
    servers.url('shop'),
    (url) => runSql(url, 'alter table items add price int; update counters set value = 1'),
    true,
  );
  expect(warnings).toEqual([expect.stringContaining('shop was not restored')]);
  expect(servers.sql('select value from counters')).toBe('1');
});
