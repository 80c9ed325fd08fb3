import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { LaunchedCommand } from '../../../runner/campaign/queue/testing/launched-command.ts';
import { lockstep } from '../testing/projects.ts';
import { recordingServer } from './testing/recording-server.ts';
import { SHOP_FILES, SHOP_RACE, ShopServers, failedOutput, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();
const VISIT = "await withShop((post) => post('/visits'));";
const REDIS = "const cache = new (require('ioredis'))(process.env.REDIS_URL);";

async function passes(
  code: string,
  line = 'node test.cjs',
  options: readonly string[] = [],
): Promise<Awaited<ReturnType<ShopServers['check']>>> {
  const before = servers.dump();
  const directory = shopProject(code);
  const result = await servers.check(directory, line, ...options);
  expect(failedOutput(directory, result)).toBe('');
  expect(servers.dump()).toBe(before);
  return result;
}

async function refusal(
  code: string,
  line = 'node test.cjs',
  options: readonly string[] = [],
): Promise<string> {
  const before = servers.dump();
  const { code: exitCode, stderr } = await lockstep(
    shopProject(code),
    'check',
    '--in-place',
    ...options,
    '--',
    `${servers.variables} ${line}`,
  );
  expect(exitCode).toBe(2);
  expect(servers.dump()).toBe(before);
  return stderr;
}

it('sends no mail and no payment, on new and on open connections, and names the routes that it could not check', async () => {
  const mail = await recordingServer();
  const payments = await recordingServer((socket) =>
    socket.on('data', () => socket.write('HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n')),
  );
  const directory = shopProject(`
    const mailer = require('nodemailer').createTransport({ host: '127.0.0.1', port: ${mail.port}, pool: true });
    const visitAnd = (effect) => async () => [200, [await query('update counters set value = value + 1'), await effect()].length];
    const send = () => mailer.sendMail({ from: 'shop@shop.example', to: 'ann@shop.example', text: 'Thanks.' });
    routes['/mail'] = visitAnd(send);
    routes['/late-mail'] = visitAnd(() => void setTimeout(() => send().catch(() => {}), 400));
    routes['/pay'] = visitAnd(() => fetch('http://127.0.0.1:${payments.port}/charges', { method: 'POST' }).catch(() => {}));
    routes['/print'] = visitAnd(() => require('node:child_process').execSync('echo page >> printed'));
    await withShop(async (post) => {
      for (const path of ['/mail', '/pay', '/print', '/mail', '/late-mail']) await post(path);
    });
    await new Promise((resolve) => setTimeout(resolve, 2000));`);
  const result = await servers.check(directory, 'node test.cjs');
  expect(failedOutput(directory, result)).toBe('');
  expect(mail.count('Thanks.')).toBe(0);
  expect(payments.count('POST /charges')).toBe(0);
  expect(existsSync(join(directory, 'printed'))).toBe(false);
  expect(result.checkedRoutes).toEqual(['POST /late-mail', 'POST /mail', 'POST /pay']);
  const blocked = (effect: string) => [
    { reason: expect.stringContaining(`${effect} is blocked`) as unknown },
  ];
  expect(result).toMatchObject({
    unchecked: blocked('the start of sh'),
    partlyChecked: blocked(`a connection to 127.0.0.1:${payments.port}`),
  });
});

it('redirects a thread that has an environment of its own', () =>
  passes(`const { Worker } = require('node:worker_threads');
    const code = "require('./shop.cjs').query('update counters set value = 1')";
    await require('node:events').once(new Worker(code, { eval: true, execArgv: [], env: { DATABASE_URL: process.env.DATABASE_URL } }), 'exit');
    await withShop(async (post) => assert.deepEqual(await post('/visits'), [200, { value: 2 }]));`));

/** Makes `./client` a program that Lockstep does not know. */
const UNKNOWN_CLIENT = `printf '#!/bin/sh\\nPATH=%s exec psql "$@"' '${process.env['PATH']}' > client; chmod +x client;`;

it('redirects any program, from a shell and from Node, and shows Node its own URL', () =>
  passes(
    `const { execSync } = require('node:child_process');
    const add = ' -c "update counters set value = value + 1"';
    assert.equal(process.env.DATABASE_URL, '${servers.url('shop')}');
    execSync('./client $DATABASE_URL' + add);
    execSync('./client -U lockstep shop' + add, { env: { PGHOST: '127.0.0.1', PGPORT: new URL(process.env.DATABASE_URL).port } });
    await withShop(async (post) => assert.deepEqual(await post('/visits'), [200, { value: 3 }]));`,
    `${UNKNOWN_CLIENT} ./client $DATABASE_URL -c 'update counters set value = 0' && node test.cjs`,
  ));

it('refuses a program that uses a URL which cannot be redirected', async () => {
  const code = `require('node:child_process').execSync('./client $OTHER -c "truncate orders"', { env: { OTHER: process.env.DATABASE_URL + '?host=127.0.0.1' } });`;
  expect(await refusal(code, `${UNKNOWN_CLIENT} node test.cjs`)).toMatch(/the URL in OTHER[^]*--disposable/);
});

it('keeps a program that reads its server from a file away from the original', async () => {
  const before = servers.dump();
  const directory = shopProject(VISIT, { url: servers.url('shop') });
  const line = `${UNKNOWN_CLIENT} node test.cjs; ./client $(cat url) -c 'update items set stock = 8'`;
  expect(failedOutput(directory, await servers.check(directory, line))).toContain('Connection refused');
  expect(servers.dump()).toBe(before);
});

it('fails, and begins its report with a warning, if an allowed connection has changed the original', async () => {
  const line = `${servers.variables} ${UNKNOWN_CLIENT} node test.cjs; ./client $(cat url) -c 'update items set stock = 8'`;
  const { code, stdout } = await lockstep(
    shopProject(VISIT, { url: servers.url('shop') }),
    'check',
    '--in-place',
    '--allow',
    new URL(servers.url('shop')).host,
    '--',
    line,
  );
  expect(stdout).toMatch(
    /^WARNING {2}the original PostgreSQL database shop has changed during the check \(items\)[^]*^FAILED {2}an original database has changed; 0 findings/m,
  );
  expect(code).toBe(1);
});

it('does not count a route as checked whose write it has not seen', async () => {
  const { checkedRoutes, unchecked } = await passes(`
    await query(\`create function bump(int) returns int language sql as 'update counters set value = value + $1 returning value';
      create operator !! (function = bump, rightarg = int)\`);
    routes['/hidden'] = async () => [200, await query('select !! stock from items')];
    await withShop((post) => post('/hidden'));`);
  expect(checkedRoutes).toEqual([]);
  expect(unchecked).toEqual([
    { route: 'POST /hidden', reason: 'it changes counters, but none of its calls was seen to write' },
  ]);
});

it('keeps flushes and selected databases away from the keys of Redis', async () => {
  servers.redis('SET', 'kept', '1');
  servers.redis('-n', '15', 'SET', 'other', '2');
  const { ids } = await passes(`${REDIS}
    assert.equal(await cache.get('kept'), '1');
    await cache.del(await cache.keys('*'));
    await cache.select(15);
    assert.equal(await cache.get('other'), '2');
    await cache.flushdb();
    await cache.flushall();
    await cache.set('likes', 0, 'EX', 100);
    routes['/likes'] = async () => [200, await cache.set('likes', Number(await cache.get('likes')) + 1, 'KEEPTTL')];
    await withShop((post) => post('/likes'));
    assert.equal(await cache.get('likes'), '1');
    assert.ok((await cache.ttl('likes')) <= 100);`);
  expect(ids).toEqual(['race POST /likes (redis.likes)']);
  expect(servers.redis('GET', 'kept')).toBe('1');
  expect(servers.redis('-n', '15', 'GET', 'other')).toBe('2');
});

it('redirects psql, and the statements that create and drop databases, and ends no foreign session', async () => {
  servers.sql('create database busy', 'postgres');
  await servers.openSession('busy');
  const { port } = new URL(servers.url('shop'));
  const server = `-h 127.0.0.1 -p ${port} -U lockstep`;
  await passes(
    `const admin = new (require('pg').Client)('${servers.url('postgres')}');
    await admin.connect();
    await admin.query("select pg_terminate_backend(pid) from pg_stat_activity where datname = 'busy'");
    await admin.query('create database "Second" template shop');
    assert.equal((await admin.query('select 1 from pg_database where datname = $1', ['Second'])).rowCount, 1);
    assert.deepEqual(await query('select value, current_database() from counters'), [{ value: 5, current_database: 'shop' }]);
    ${VISIT}`,
    `dropdb ${server} shop && createdb ${server} shop && psql $DATABASE_URL -f shop.sql -c 'update counters set value = 5' && node test.cjs`,
  );
  expect(servers.sql("select count(*) from pg_stat_activity where datname = 'busy'")).toBe('1');
});

it('logs in with a password, and copies the settings of a database for a role that is no superuser', async () => {
  servers.sql("create role app login password 'se cret'; grant all on all tables in schema public to app");
  servers.sql(`alter database shop set search_path = extra, public`);
  const rules = servers.sql('show hba_file');
  servers.sql(
    `copy (values ('host all app 127.0.0.1/32 scram-sha-256'), ('host all all 127.0.0.1/32 trust')) to '${rules}'; select pg_reload_conf()`,
  );
  const line = `DATABASE_URL=${servers.url('shop').replace('lockstep@', 'app:se%20cret@')} node test.cjs`;
  expect(await refusal(VISIT, line)).toContain('the database shop cannot be copied: permission denied');
  process.env['LOCKSTEP_POSTGRES_SUPERUSER'] = 'lockstep';
  onTestFinished(() => void delete process.env['LOCKSTEP_POSTGRES_SUPERUSER']);
  const { port } = new URL(servers.url('shop'));
  const psql = `echo '127.0.0.1:${port}:*:app:se cret' > pgpass; PGPASSFILE=pgpass psql -w -h 127.0.0.1 -p ${port} -U app shop -c ''`;
  const { checkedRoutes } = await passes(
    `assert.equal((await query('show search_path'))[0].search_path, 'extra, public'); ${VISIT}`,
    `${psql} && ${line}`,
  );
  expect(checkedRoutes).toEqual(['POST /visits']);
});

it('restores tables with foreign keys and triggers as their owner, who is no superuser', async () => {
  servers.sql('create role owner login createdb');
  servers.sql('create database owned owner owner');
  const schema = `${SHOP_FILES['shop.sql']}
    alter table orders add foreign key (item) references items on delete cascade;
    create function fail() returns trigger language plpgsql as 'begin raise exception $$deleted$$; end';
    create trigger kept before delete on orders execute function fail()`;
  servers.sql(`set role owner; ${schema}`, 'owned');
  const line = `DATABASE_URL=${servers.url('owned').replace('lockstep@', 'owner@')} node test.cjs`;
  const { ids } = await passes(
    `await withShop(testShop);
    await assert.rejects(query('delete from orders'), /deleted/);
    await assert.rejects(query("insert into orders (item) values ('sofa')"), /foreign key/);`,
    line,
  );
  expect(ids).toEqual([SHOP_RACE]);
});

it('refuses what it cannot copy or redirect, with the cause', async () => {
  const redisPort = new URL(servers.redisUrl).port;
  expect(await refusal(`${REDIS} await cache.swapdb(0, 1);`)).toContain("Redis's SWAPDB");
  expect(await refusal('', `redis-cli -p ${redisPort} flushall`)).toContain(
    'runs redis-cli without a database URL',
  );
  const unknown = await recordingServer(() => undefined);
  const raw = `await new Promise((resolve) => require('node:net').connect(${unknown.port}, '127.0.0.1').on('error', resolve).write('*1\\r\\n$8\\r\\nFLUSHALL\\r\\n'));`;
  expect(await refusal(raw)).toContain(`pass --allow 127.0.0.1:${unknown.port}`);
  expect(await refusal(raw, undefined, ['--allow', 'localhost'])).toContain(
    'a client that Lockstep does not know connects to Redis',
  );
  expect(unknown.count('FLUSHALL')).toBe(0);

  await servers.openSession('shop');
  expect(await refusal(VISIT)).toMatch(/the database shop cannot be copied.*other users/);
});

it('leaves the original unchanged when it is killed, and removes only its own leftovers in the next run', async () => {
  const foreign = 'lockstep_copy_00000000_1_00000000_1';
  servers.sql(`create database ${foreign}`, 'postgres');
  servers.redis('-n', '14', 'HSET', 'lockstep:copies', '13', JSON.stringify({ name: foreign, seenAt: 0 }));
  servers.redis('-n', '13', 'SET', 'key', 'of another machine');
  const before = servers.dump();
  const directory = shopProject(`${REDIS} await cache.set('key', 1);
    let visits = 0;
    const visit = routes['/visits'];
    routes['/visits'] = () => ((visits += 1) === 4 && console.log('experimenting'), visit());
    ${VISIT}
    await new Promise((resolve) => setTimeout(resolve, 60_000));`);
  const command = new LaunchedCommand(directory, [
    'check',
    '--in-place',
    '--',
    `${servers.variables} node test.cjs`,
  ]);
  const log = join(directory, 'reports/out/check/tests.log');
  while (!existsSync(log) || !readFileSync(log, 'utf8').includes('experimenting')) await sleep(20);
  command.signal('SIGKILL');
  await command.ended;
  expect(servers.dump()).not.toBe(before);
  expect(servers.sql('select value from counters')).toBe('42');
  await expect
    .poll(() => servers.sql("select count(*) from pg_stat_activity where datname like 'lockstep_copy%'"))
    .toBe('0');

  await servers.check(shopProject(`${REDIS} await cache.get('key'); ${VISIT}`), 'node test.cjs');
  expect(servers.dump()).toBe(before);
});
