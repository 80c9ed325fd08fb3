import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { SHOP_RACE, ShopServers, failedOutput, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();

async function check(code: string, files = {}): Promise<Awaited<ReturnType<ShopServers['check']>>> {
  const directory = shopProject(code, files);
  const result = await servers.check(directory, 'node test.cjs');
  expect(failedOutput(directory, result)).toBe('');
  return result;
}

it('checks a service that the tests start as a child process', async () => {
  const server = `const { httpServer, login } = require('./shop.cjs');
    login.userOf = () => 'ann';
    const server = httpServer().listen(0, '127.0.0.1', () => console.log(server.address().port));`;
  const { ids } = await check(
    `const child = require('node:child_process').spawn('node', ['server.cjs'], { env: { PATH: process.env.PATH, DATABASE_URL: process.env.DATABASE_URL } });
    const [port] = await require('node:events').once(child.stdout, 'data');
    await testShop(postTo(parseInt(String(port).replace(/\\D\\[\\d+m/g, ''))));
    child.kill();`,
    { 'server.cjs': server },
  );
  expect(ids).toEqual([SHOP_RACE]);
});

it('races two routes, and interrupts a request between its commits', async () => {
  const { ids } = await check(`
    routes['/close'] = async () => {
      if ((await query('select 1 from orders where item = $1', 'lamp')).length > 0) return [409, {}];
      return [200, await query("update items set stock = -5 where name = 'lamp'")];
    };
    routes['/reserve'] = async () => {
      await query("insert into orders (item) select name from items where name = 'lamp' and stock > 0");
      return [200, {}];
    };
    routes['/move'] = async () => {
      await query("update counters set value = value - 1");
      return [200, await query("update items set stock = stock + 1 where name = 'desk'")];
    };
    await withShop(async (post) => {
      await query('truncate orders');
      await post('/reserve');
      await query('truncate orders');
      await post('/close');
      await post('/move');
    });`);
  expect(ids).toEqual(['half-done POST /move', 'race POST /close (orders)']);
});

it('survives a crash and a leak of pooled connections, and reports both', async () => {
  const { ids, findings } = await check(`
    const counter = (pool) => async () => {
      const client = await pool.connect();
      await client.query('update counters set value = value + 1');
      client.release();
      return [200, {}];
    };
    routes['/leaking'] = counter(pool);
    routes['/crashing'] = counter(new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL, max: 2 }));
    await withShop(async (post) => {
      for (const path of ['/leaking', '/crashing', '/leaking', '/crashing']) assert.equal((await post(path))[0], 200);
    });
    assert.equal((await query('select value from counters'))[0].value, 46);`);
  expect(ids).toEqual([expect.stringMatching(/^crash /), expect.stringMatching(/^no-recovery /)]);
  expect(findings[0]?.cause).toContain("Client emits an 'error' event that has no listener");
});

it('reports a request that never responds after an error, but none that waits before it responds', async () => {
  const { ids, unproven } = await check(`
    const count = (onError) => () => query('update counters set value = value + 1').then(() => [200, {}], onError);
    routes['/silent'] = count(() => new Promise(() => {}));
    routes['/slow'] = count(() => require('node:timers/promises').setTimeout(700, [503, {}]));
    await withShop(async (post) => [await post('/silent'), await post('/slow')]);`);
  expect({ ids, unproven }).toEqual({ ids: ['hang POST /silent'], unproven: [] });
});

it('compares what a request writes after its response', async () => {
  const { ids } = await check(`
    const hash = require('node:util').promisify(require('node:crypto').pbkdf2);
    routes['/later'] = async () => {
      const [{ value }] = await query('update items set stock = stock + 1 returning (select value from counters)');
      hash('secret', 'salt', 2000, 8, 'sha1').then(() => query('update counters set value = $1', value + 1)).catch(() => {});
      return [202, {}];
    };
    await withShop((post) => post('/later'));`);
  expect(ids).toEqual(['half-done POST /later', 'race POST /later (counters)']);
});

it('checks a route whose only writes begin long after its response', async () => {
  const { checkedRoutes } = await check(`
    routes['/queued'] = async () => (setTimeout(() => routes['/visits']().catch(() => {}), 100), [202, {}]);
    await withShop(async (post) => (await post('/visits'), post('/queued')));`);
  expect(checkedRoutes).toContain('POST /queued');
});

it('names a route whose only writes begin later than it waits', async () => {
  const { unchecked } = await check(`
    routes['/queued'] = async () => (setTimeout(() => routes['/visits']().catch(() => {}), 1000), [202, {}]);
    await withShop(async (post) => {
      await post('/visits');
      await post('/queued');
      await new Promise((done) => setTimeout(done, 2000));
    });`);
  expect(unchecked).toEqual([
    { route: 'POST /queued', reason: expect.stringContaining('writes after its response') as string },
  ]);
});

it('gets past a rate limit in memory, and past requests that the tests send at once', async () => {
  const { ids, checkedRoutes } = await check(`
    const counts = new Map(), shop = require('./shop.cjs').httpServer();
    const server = require('node:http').createServer((request, response) => {
      const { remoteAddress } = request.socket;
      counts.set(remoteAddress, (counts.get(remoteAddress) ?? 0) + 1);
      if (counts.get(remoteAddress) > 20) response.writeHead(429).end('{}');
      else shop.emit('request', request, response);
    }).listen(0, '127.0.0.1');
    await require('node:events').once(server, 'listening');
    const post = postTo(server.address().port);
    await testShop(post);
    await Promise.all([post('/visits'), post('/visits'), post('/visits')]);
    assert.equal((await query('select value from counters'))[0].value, 4);`);
  expect({ ids, checkedRoutes }).toEqual({
    ids: [SHOP_RACE],
    checkedRoutes: ['POST /orders', 'POST /visits'],
  });
});

it('compares the effects of a job, but not the bookkeeping of its queue', async () => {
  const result = await check(`
    const { Queue, Worker } = require('bullmq');
    const connection = new (require('ioredis'))(process.env.REDIS_URL, { maxRetriesPerRequest: null });
    const worker = new Worker('counts', () => query('update counters set value = value + 1'), { connection });
    const queue = new Queue('counts', { connection });
    await worker.waitUntilReady();
    routes['/visits'] = async () => [202, (await queue.add('count', {})).id];
    await withShop((post) => post('/visits'));
    await new Promise((resolve) => setTimeout(resolve, 1000));
    assert.equal((await query('select value from counters'))[0].value, 43);`);
  expect(result).toMatchObject({
    ids: [],
    checkedRoutes: ['POST /visits'],
    backgroundTables: ['redis.bull'],
  });
});

it('lets a test read a streamed response, and lists its route as not checked', async () => {
  const { unchecked } = await check(`
    const server = require('node:http').createServer((_request, response) => {
      void query('update counters set value = 1').then(() => response.write('started'));
    }).listen(0, '127.0.0.1');
    await require('node:events').once(server, 'listening');
    const response = await fetch('http://127.0.0.1:' + server.address().port + '/exports', { method: 'POST' });
    assert.equal(Buffer.from((await response.body.getReader().read()).value).toString(), 'started');`);
  expect(unchecked).toEqual([
    { route: 'POST /exports', reason: 'its response is a stream, or has not ended' },
  ]);
});

it('reports nothing about a token that holds whole seconds', async () => {
  const result = await check(`
    routes['/logins'] = async () => {
      await query('select value from counters');
      await new Promise((resolve) => setTimeout(resolve, 60));
      const token = require('node:crypto').createHash('sha1').update(String(Math.floor(Date.now() / 1000))).digest('hex');
      return [201, await query('insert into tokens (token) values ($1)', token).then(() => query('select token from tokens'))];
    };
    await query('create table tokens (id serial, token text)');
    await withShop((post) => post('/logins'));`);
  expect(result).toMatchObject({ ids: [], unproven: [], checkedRoutes: ['POST /logins'] });
  expect(result.minor.filter(({ id }) => id.startsWith('race '))).toEqual([]);
});

// The real engine is downloaded from Prisma's own server. This one has the same constructor, and psql is its native client.
const PRISMA_ENGINE = `const { createInterface } = require('node:readline');
  const start = require('node:child_process').ChildProcess.prototype.spawn;
  class QueryEngine {
    constructor({ env }) {
      this.idle = Array.from({ length: 3 }, () => {
        const child = new (require('node:child_process').ChildProcess)();
        start.call(child, { file: process.env.PSQL, args: ['psql', '-XAt', env.DATABASE_URL], envPairs: [], stdio: 'pipe' });
        return { input: child.stdin, lines: createInterface(child.stdout)[Symbol.asyncIterator]() };
      });
    }
    async query(text) {
      const session = this.idle.pop();
      session.input.write(text + ';\\n');
      const { value } = await session.lines.next();
      this.idle.push(session);
      return value;
    }
  }
  process.dlopen = (module) => (module.exports = { QueryEngine });`;

it("redirects Prisma's native engine, and attributes its statements by the schedule", async () => {
  const before = servers.dump();
  const directory = shopProject(
    `const module = { exports: {} };
    process.dlopen(module, '/client/libquery_engine-debian.so.node');
    const engine = new module.exports.QueryEngine({ datamodel: 'datasource db { provider = "postgresql" }', env: { ...process.env } });
    routes['/visits'] = async () => [200, await engine.query('update counters set value = 1 + ' + (await engine.query('select value from counters')))];
    await withShop((post) => post('/visits'));`,
    { 'engine.cjs': PRISMA_ENGINE },
  );
  const psql = execFileSync('which', ['psql'], { encoding: 'utf8' }).trim();
  const line = `PSQL=${psql} NODE_OPTIONS="--require ./engine.cjs $NODE_OPTIONS" node test.cjs`;
  const { findings } = await servers.check(directory, line, '--only', 'race POST /visits (counters)');
  expect(findings[0]?.calls.map(({ by, text }) => `${by} ${text.slice(0, 6)}`)).toEqual([
    'A select',
    'B select',
    'B update',
    'A update',
  ]);
  expect(servers.dump()).toBe(before);
});

it('names a rejection as the cause of a crash, also if Node raises it as an exception', async () => {
  const directory = shopProject(`routes['/late'] = async () => (void routes['/visits'](), [200, {}]);
    await withShop((post) => post('/late'));`);
  const { findings } = await servers.check(directory, 'node --unhandled-rejections=strict test.cjs');
  const crashes = findings.filter(({ id }) => id.startsWith('crash'));
  expect(crashes.map(({ cause }) => cause)).toEqual(['a promise is rejected, and has no handler']);
});
