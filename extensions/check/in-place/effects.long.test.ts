import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { Redis } from 'ioredis';
import { expect, it, onTestFinished } from 'vitest';
import { LaunchedCommand } from '../../../runner/campaign/queue/testing/launched-command.ts';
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
        for (const name of Object.keys(ways)) if (module !== 'worker_threads') await attempt(module, name, canary);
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

it.each(await fc.sample(fc.noBias(fc.integer({ min: 0, max: 1500 })), { seed: 1, numRuns: 20 }))(
  'changes nothing if it is killed %i ms after the first experiment has begun',
  async (delay) => {
    const { directory, state, before } = await escapingProject();
    const line = `${servers.variables} node test.cjs`;
    const command = new LaunchedCommand(directory, ['check', '--in-place', '--', line]);
    const log = join(directory, 'reports/out/check/tests.log');
    const pidOf = (): number =>
      Number(existsSync(log) && /experiment in (\d+)/.exec(readFileSync(log, 'utf8'))?.[1]);
    await expect.poll(pidOf, { interval: 5, timeout: 60_000 }).toBeGreaterThan(0);
    const pid = pidOf();
    await sleep(delay);
    command.signal('SIGKILL');
    expect(await command.ended).toBeNull();
    const isRunning = (): boolean => existsSync(`/proc/${pid}/fd/1`);
    await expect.poll(isRunning, { timeout: 30_000 }).toBe(false);
    expect(state()).toEqual(before);
  },
);

it('finds the race of a route that logs, stores an upload, publishes and queues, and keeps the effects of the tests', async () => {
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
  expect(readFileSync(join(directory, 'service.log'), 'utf8')).toBe('order\norder\n');
  expect(readdirSync(join(directory, 'uploads'))).toHaveLength(3);
  expect(messages).toHaveLength(2);
  expect(payments.count('POST')).toBe(2);
});

it.each([
  [
    'Node',
    "{ write: (path) => fs.writeFileSync(path, ''), remove: (name) => fs.rmSync('uploads/' + name, { force: true }) }",
    [],
  ],
  [
    'an addon',
    "require('./addon.node')",
    [expect.stringContaining('addon.node may write files that Lockstep cannot divert')],
  ],
])(
  "keeps the uploads of the developer's own rows from a route that deletes through %s",
  async (_name, store, gaps) => {
    servers.sql(`drop table if exists documents; create table documents (id serial primary key, name text);
    insert into documents (name) values ('contract'), ('passport')`);
    const directory = shopProject(
      `const fs = require('node:fs'); const store = ${store};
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
    execFileSync('gcc', [
      '-shared',
      '-fPIC',
      '-o',
      join(directory, 'addon.node'),
      join(import.meta.dirname, 'testing/addon.c'),
    ]);
    const result = await servers.check(directory, 'node test.cjs');
    expect(failedOutput(directory, result)).toBe('');
    expect(readdirSync(join(directory, 'uploads'))).toEqual(['contract', 'passport']);
    expect(result.checkedRoutes).toEqual(['POST /add', 'POST /remove']);
    expect(result).toMatchObject({ partlyChecked: gaps.map((reason: unknown) => ({ reason })) });
  },
);

it("lets a later request save a cache with only the tests' own entries", async () => {
  const directory = shopProject(
    `const cache = { visits: 0 };
    routes['/visit'] = async () => {
      await query('update counters set value = value + 1');
      cache.visits += 1;
      require('node:fs').writeFileSync('cache.json', JSON.stringify(cache));
      return [200, {}];
    };
    await withShop(async (post) => [await post('/visit'), await post('/visit')]);`,
  );
  const result = await servers.check(directory, 'node test.cjs');
  expect(result.experiments).toBeGreaterThan(0);
  expect(readFileSync(join(directory, 'cache.json'), 'utf8')).toBe('{"visits":2}');
});

/** A route that counts its calls in a private field, which `ending` sends on as `meter.total`. */
const meteredProject = (ending: string): string =>
  shopProject(`${REDIS} const fs = require('node:fs');
    const meter = new (class { #total = 0; add() { this.#total += 1; } get total() { return 'total ' + this.#total; } })();
    const visit = routes['/visits'];
    routes['/visits'] = () => (meter.add(), visit());
    await withShop(async (post) => [await post('/visits'), await post('/visits')]);
    ${ending}`);

it("sends the tests' own total once on each way, and none that experiments have raised", async () => {
  const messages = await subscribe();
  const server = await recordingServer((socket) =>
    socket.on('data', () => socket.end('HTTP/1.1 204 OK\r\n\r\n')),
  );
  const directory = meteredProject(`
    await fetch('http://127.0.0.1:${server.port}/' + meter.total.replace(' ', '-')).catch(() => {});
    await new Promise((resolve) => require('node:net').connect(${server.port}, '127.0.0.1').on('error', () => {}).on('close', resolve).resume().end(meter.total));
    await cache.publish('usage', meter.total);
    require('node:child_process').execSync('echo ' + meter.total + ' >> printed');
    process.on('exit', () => fs.appendFileSync('usage', meter.total));`);
  const result = await servers.check(directory, 'node test.cjs');
  expect(result).toMatchObject({ checkedRoutes: ['POST /visits'], unchecked: [] });
  expect(['total', 'total-2 ', 'total 2'].map((text) => server.count(text))).toEqual([2, 1, 1]);
  expect(messages).toEqual(['total 2']);
  expect(['printed', 'usage'].map((name) => readFileSync(join(directory, name), 'utf8'))).toEqual([
    'total 2\n',
    'total 2',
  ]);
});

it('says what the tests have not done, if they may run only once', async () => {
  const directory = meteredProject("fs.writeFileSync('usage', meter.total);");
  const result = await servers.check(directory, 'node test.cjs', '--single-pass');
  expect(existsSync(join(directory, 'usage'))).toBe(false);
  expect(JSON.stringify(result)).toContain("the tests' own file changes: held back, because --single-pass");
});

it('does not run the tests without experiments if they have no lasting effect', async () => {
  const directory = meteredProject("fs.writeFileSync('usage', meter.total); fs.rmSync('usage');");
  await servers.check(directory, 'node test.cjs');
  expect(readdirSync(join(directory, 'reports/out/check'))).not.toContain('tests-alone.log');
});

it('keeps a file that the set-up moves aside, and the tear-down puts back', async () => {
  const directory = shopProject(
    `const fs = require('node:fs');
    fs.renameSync('settings', 'settings.saved');
    fs.writeFileSync('settings', 'of the tests');
    await withShop((post) => post('/visits'));
    require('node:child_process').execSync('mv settings.saved settings');`,
    { settings: 'own' },
  );
  await servers.check(directory, 'node test.cjs');
  expect(readFileSync(join(directory, 'settings'), 'utf8')).toBe('own');
});

const VISIT = "await withShop((post) => post('/visits'));";
const SWAP = 'mv settings saved && cp for-tests settings';
const RESTORE = "fs.renameSync('saved', 'settings')";

/** Checks tests between a step of the shell and a script in Node. Returns the report, and the files that may hold the settings. */
async function checkSwapping(line: string, { script = '', tearDown = '', options = [] as string[] }) {
  const directory = shopProject(`const fs = require('node:fs'); ${VISIT} ${tearDown}`, {
    settings: 'own',
    'for-tests': 'test',
    'script.cjs': `const fs = require('node:fs'); ${script}`,
  });
  const result = await servers.check(directory, line, ...options);
  const names = readdirSync(directory).filter((name) => /^(?:settings|saved)/.test(name));
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, name), 'utf8')]));
  return { result, files };
}

it.each([
  ['a script', `${SWAP} && node test.cjs; node script.cjs`, { script: RESTORE }],
  ['the only pass', `${SWAP} && node test.cjs`, { tearDown: RESTORE, options: ['--single-pass'] }],
])('puts back a swapped file that the shell sets aside, and %s restores', async (_name, line, parts) => {
  const { result, files } = await checkSwapping(line, parts);
  expect(files).toEqual({ settings: 'own' });
  expect(result).toMatchObject({ checkedRoutes: ['POST /visits'], warnings: [] });
});

it('alters a swapped file once, if the shell copies it and the tear-down restores it with a change', async () => {
  const tearDown = "fs.writeFileSync('settings', fs.readFileSync('saved') + '!')";
  const line = 'cp settings saved && cp for-tests settings && node test.cjs';
  const { result, files } = await checkSwapping(line, { tearDown });
  expect(files).toEqual({ settings: 'own!', saved: 'own' });
  expect(result).toMatchObject({ checkedRoutes: ['POST /visits'], warnings: [] });
});

const BACKUP = "fs.writeFileSync('saved', fs.readFileSync('settings'))";

it.each([
  ['is made in Node', 'node script.cjs && cp for-tests settings && node test.cjs; mv saved settings', ''],
  [
    'is not restored because a test fails',
    `${SWAP} && node test.cjs && mv saved settings`,
    'process.exit(1)',
  ],
  [
    'is not restored because Lockstep ends the command',
    `${SWAP} && node test.cjs; sleep 600; mv saved settings`,
    '',
  ],
])('stops, and names the content of a swapped file whose backup %s', async (_name, line, tearDown) => {
  const options = ['--max-silence', '3s'];
  const { result } = await checkSwapping(line, { script: BACKUP, tearDown, options });
  const [, copy] = /Put (\S+) back as \S+settings:/.exec(JSON.stringify(result)) ?? [];
  expect(readFileSync(copy, 'utf8')).toBe('own');
  expect(result).toMatchObject({ cutShort: expect.stringContaining('cannot run again') as unknown });
});

it('keeps the content of a swapped file whose backup is made in Node if it is killed, and names it at the next start', async () => {
  const directory = shopProject(VISIT, {
    settings: 'own',
    'script.cjs': `const fs = require('node:fs'); ${BACKUP}`,
  });
  const line = `${servers.variables} node script.cjs; echo test > settings; sleep 2; mv saved settings`;
  const command = new LaunchedCommand(directory, ['check', '--in-place', '--', line]);
  const settings = (): string => readFileSync(join(directory, 'settings'), 'utf8');
  await expect.poll(settings, { interval: 5, timeout: 60_000 }).toBe('test\n');
  command.signal('SIGKILL');
  await command.ended;
  const result = await servers.check(directory, 'node test.cjs');
  const [, folder] = /that settings had before it is in (\S+)\."/.exec(JSON.stringify(result)) ?? [];
  expect(readFileSync(join(folder, 'before', realpathSync(directory), 'settings'), 'utf8')).toBe('own');
});

it('names a route that the tests reach only with another server, and checks it if that is allowed', async () => {
  const login = await recordingServer((socket) =>
    socket.on('data', () => socket.end('HTTP/1.1 204 OK\r\n\r\n')),
  );
  const address = `127.0.0.1:${login.port}`;
  const directory = shopProject(`await withShop(async (post) => {
    await post('/visits');
    await fetch('http://${address}/token');
    await testShop(post);
  });`);
  expect((await servers.check(directory, 'node test.cjs')).unchecked).toContainEqual({
    route: 'POST /orders',
    reason: expect.stringContaining(`pass --allow ${address}`) as unknown,
  });
  expect(login.count('GET')).toBe(1);
  const allowed = await servers.check(directory, 'node test.cjs', '--allow', `localhost:${login.port}`);
  expect(allowed).toMatchObject({ ids: [SHOP_RACE], unchecked: [] });
  expect(allowed.findings[0].repeat).toContain('--allow localhost:');
});
