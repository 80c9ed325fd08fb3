import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { expect, it, onTestFinished } from 'vitest';
import { startCanary } from './testing/canary.ts';
import { recordingServer } from './testing/recording-server.ts';
import { SHOP_RACE, ShopServers, failedOutput, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();
const REDIS = "const cache = new (require('ioredis'))(process.env.REDIS_URL);";
const WAYS_OUT = JSON.stringify(join(import.meta.dirname, 'testing/ways-out.cjs'));

/** Collects the messages on all channels, as a worker outside the tests would. */
async function subscribe(): Promise<string[]> {
  const messages: string[] = [];
  const redis = new Redis(servers.redisUrl).on('pmessage', (_pattern, _channel, text: string) =>
    messages.push(text),
  );
  onTestFinished(() => redis.disconnect());
  await redis.psubscribe('*');
  return messages;
}

/** A project whose route tries every way out in each experiment and after them, and none for its test. The canary's state is taken first. */
async function escapingProject() {
  const canary = await startCanary();
  const messages = await subscribe();
  const directory = shopProject(`${REDIS}
    const { WAYS, attempt, prepare } = require(${WAYS_OUT});
    const canary = ${JSON.stringify(canary.addresses)};
    await prepare(canary, false);
    const queue = [];
    const tryAll = async () => {
      for (const [module, ways] of Object.entries(WAYS))
        for (const name of Object.keys(ways)) if (!['worker_threads', 'v8'].includes(module)) await attempt(module, name, canary);
    };
    process.on('exit', () => queue.length > 0 && require('node:fs').writeFileSync(canary.folder + '/queue', ''));
    let requests = 0;
    routes['/escape'] = async () => {
      await query('update counters set value = value + 1');
      if ((requests += 1) === 1) return [200, {}];
      queue.push(requests);
      await cache.publish('ship', 'order');
      await cache.config('SET', 'timeout', '77').catch(() => {});
      await query('create role escaped').catch(() => {});
      process.stdout.write('experiment in ' + process.pid + '\\n');
      await tryAll();
      return [200, {}];
    };
    await withShop((post) => post('/escape'));
    if (queue.length > 0) await cache.publish('ship', 'rest').then(tryAll);`);
  const state = (): unknown => [
    canary.state(),
    [...messages],
    servers.redis('CONFIG', 'GET', 'timeout'),
    servers.sql("select (select value from counters), count(*) from pg_roles where rolname = 'escaped'"),
  ];
  return { directory, state, before: state() };
}

it('lets no way out of an experiment change anything, and names what it has blocked', async () => {
  const { directory, state, before } = await escapingProject();
  const result = await servers.check(directory, 'node test.cjs', '--experiments', '30');
  expect(failedOutput(directory, result)).toBe('');
  expect(result.experiments).toBeGreaterThan(3);
  expect(state()).toEqual(before);
  expect(JSON.stringify([result.unchecked, result.partlyChecked])).toMatch(
    /CONFIG SET.*CREATE ROLE.*is blocked/,
  );
});

it('finds the race of a route that logs, stores an upload, publishes and queues, and has no effect', async () => {
  const messages = await subscribe();
  const payments = await recordingServer((socket) =>
    socket.on('data', () => socket.write('HTTP/1.1 204 OK\r\n\r\n')),
  );
  const directory = shopProject(
    `${REDIS} const fs = require('node:fs');
    const log = fs.createWriteStream('service.log', { flags: 'a' });
    const [order, unpaid] = [routes['/orders'], []];
    routes['/orders'] = async (body) => {
      const [status, row] = await order(body);
      if (status !== 201) return [status, row];
      const file = 'uploads/' + crypto.randomUUID();
      await fs.promises.writeFile(file, 'receipt', { flag: 'wx' });
      assert.equal(fs.readFileSync(file, 'utf8'), 'receipt');
      log.write('order\\n');
      await cache.publish('ship', 'order');
      unpaid.push(row.id);
      return [status, row];
    };
    await withShop(testShop);
    for (const id of unpaid) await fetch('http://127.0.0.1:${payments.port}/charges', { method: 'POST' }).catch(() => {});
    await new Promise((resolve) => log.end(resolve));`,
    { 'uploads/own': 'own' },
  );
  const result = await servers.check(directory, 'node test.cjs');
  expect(failedOutput(directory, result)).toBe('');
  expect(result).toMatchObject({ ids: [SHOP_RACE], unchecked: [] });
  expect(readdirSync(directory)).not.toContain('service.log');
  expect(readdirSync(join(directory, 'uploads'))).toEqual(['own']);
  expect(messages).toEqual([]);
  expect(payments.count('POST')).toBe(0);
});

it("checks a route that deletes through an addon, and keeps the uploads of the developer's own rows", async () => {
  servers.sql(`create table documents (id serial primary key, name text);
    insert into documents (name) values ('contract'), ('passport')`);
  const directory = shopProject(
    `const store = require('./addon.node');
    routes['/add'] = async () => {
      const name = crypto.randomUUID();
      store.write('uploads/' + name);
      return [201, (await query('insert into documents (name) values ($1) returning id', name))[0]];
    };
    routes['/remove'] = async ({ documentId }) => {
      if ((await query('select id from documents')).length < 2) return [409, {}];
      for (const { name } of await query('delete from documents where id = $1 returning name', documentId)) store.remove(name);
      return [200, {}];
    };
    await withShop(async (post) => post('/remove', { documentId: (await post('/add'))[1].id }));`,
    { 'uploads/contract': 'own', 'uploads/passport': 'own' },
  );
  const source = join(import.meta.dirname, 'testing/addon.c');
  execFileSync('gcc', ['-shared', '-fPIC', '-o', join(directory, 'addon.node'), source]);
  const result = await servers.check(directory, 'node test.cjs');
  expect(failedOutput(directory, result)).toBe('');
  expect(readdirSync(join(directory, 'uploads'))).toEqual(['contract', 'passport']);
  expect(result).toMatchObject({ checkedRoutes: ['POST /add', 'POST /remove'], partlyChecked: [] });
});

it('checks a database server that the tests start inside their view', async () => {
  const directory = shopProject(`const cache = new (require('ioredis'))(7379).on('error', () => {});
    await cache.set('likes', 0);
    routes['/likes'] = async () => [200, await cache.set('likes', Number(await cache.get('likes')) + 1)];
    await withShop((post) => post('/likes'));`);
  const line = 'redis-server --port 7379 --bind 127.0.0.1 --daemonize yes; node test.cjs';
  expect((await servers.check(directory, line)).ids).toEqual(['race POST /likes (redis.likes)']);
});

it('is incomplete if the tests fail without another server, and checks the later routes if that is allowed', async () => {
  const login = await recordingServer((socket) =>
    socket.on('data', () => socket.end('HTTP/1.1 204 OK\r\n\r\n')),
  );
  const address = `127.0.0.1:${login.port}`;
  const directory = shopProject(`await withShop(async (post) => {
    await post('/visits');
    await fetch('http://${address}/token');
    await testShop(post);
  });`);
  const refused = await servers.check(directory, 'node test.cjs');
  expect(refused).toMatchObject({ complete: false, checkedRoutes: ['POST /visits'] });
  expect(refused.notes).toContainEqual(expect.stringContaining(`pass --allow ${address}`));
  expect(login.count('GET')).toBe(0);
  const allowed = await servers.check(directory, 'node test.cjs', '--allow', `localhost:${login.port}`);
  expect(allowed).toMatchObject({ ids: [SHOP_RACE], unchecked: [] });
  expect(allowed.findings[0].repeat).toContain('--allow localhost:');
});
