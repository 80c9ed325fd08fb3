import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { clientFolder } from '../../programs/databases/shared/testing/install-clients.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../platform/testing/temporary-project.ts';
import { SHOP_FILES, SHOP_RACE, ShopServers, failedOutput, shopLineOf } from './testing/shop-servers.ts';

// Jest cannot load a dependency of Fastify 5.
const PACKAGES = [
  ...['jest@30.5.2', 'mocha@11', 'vitest@3', 'supertest@7', 'express@5.3.0'],
  ...['fastify4@npm:fastify@4.29.1', 'fastify@5.12.10', '@hapi/hapi@20.3.0', 'hono@4.13.28'],
  ...['pg@8.23.1', 'postgres@3', 'redis@5', 'nyc@17', 'koa@3', '@koa/router@13', 'koa-route@3', 'bluebird@3'],
  ...['nock@14', 'express4@npm:express@4', 'passport@0.4', 'passport-stub@1', 'sinon@22'],
  ...[
    'koa-mount@4',
    '@nestjs/common@11',
    '@nestjs/core@11',
    '@nestjs/platform-express@11',
    'reflect-metadata@0.2',
    'rxjs@7',
  ],
];
const INSTALLED = clientFolder('in-place-runners');
const VITEST_5 = join(import.meta.dirname, '../../../node_modules/vitest/vitest.mjs');

const servers = new ShopServers();

beforeAll(() => {
  mkdirSync(INSTALLED, { recursive: true });
  const options = [
    '--prefix',
    INSTALLED,
    '--legacy-peer-deps',
    '--ignore-scripts',
    '--no-audit',
    '--no-fund',
  ];
  execFileSync('npm', ['install', ...options, ...PACKAGES]);
}, 600_000);

/** Each defines `post` with one framework. `shop` and the named packages are in scope. */
const FRAMEWORKS = {
  supertest: {
    packages: { express: 'express', supertest: 'supertest' },
    code: `const app = express().use(express.json()).use(async (request, response) => {
        const [status, body] = await shop.handle(request.path, request.body);
        response.status(status).json(body);
      });
      const post = async (path, sent) => supertest(app).post(path).send(sent).then(({ status, body }) => [status, body]);`,
  },
  fastify: {
    packages: { Fastify: 'fastify' },
    code: `const app = Fastify().post('/*', async ({ url, body }, reply) => {
        const [status, result] = await shop.handle(url, body);
        return reply.code(status).send(result);
      });
      const post = async (url, payload) => app.inject({ method: 'POST', url, payload }).then((reply) => [reply.statusCode, reply.json()]);`,
  },
  hapi: {
    packages: { Hapi: '@hapi/hapi' },
    code: `const app = Hapi.server();
      app.auth.scheme('none', () => ({ authenticate: (_request, h) => h.response({}).code(401).takeover() }));
      app.auth.strategy('user', 'none');
      app.route({ method: 'POST', path: '/{any*}', options: { auth: 'user' }, async handler({ path, payload }, h) {
        const [status, result] = await shop.handle(path, payload);
        return h.response(result).code(status);
      } });
      const auth = { strategy: 'user', credentials: {} };
      const post = async (url, payload) => app.inject({ method: 'POST', url, payload, auth }).then((reply) => [reply.statusCode, reply.result]);`,
  },
  hono: {
    packages: { '{ Hono }': 'hono' },
    code: `const app = new Hono().post('*', async (context) => {
        const [status, result] = await shop.handle(context.req.path, await context.req.json());
        return context.json(result, status);
      });
      const post = async (path, body) => {
        const response = await app.request(path, { method: 'POST', body: JSON.stringify(body) });
        return [response.status, await response.json()];
      };`,
  },
};

/** A test file whose experiments take longer than its timeouts. `prelude` runs first. */
function testFile(framework: keyof typeof FRAMEWORKS, format: 'cjs' | 'esm', prelude = ''): string {
  const { packages, code } = FRAMEWORKS[framework];
  const imports = Object.entries(packages).map(([name, path]) =>
    format === 'esm'
      ? `import ${name} from '${path}';`
      : `const ${name} = require('${path.replace('fastify', 'fastify4')}');`,
  );
  const loader =
    format === 'esm'
      ? "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);"
      : '';
  const shop = "const shop = require('./shop.cjs'), tests = require('./shop-test.cjs');";
  return [
    ...imports,
    loader,
    shop,
    prelude,
    code,
    "it('sells', () => tests.testShop(post));",
    "it('ends', () => shop.pool.end());",
  ].join('\n');
}

function projectWith(files: ProjectTree): string {
  return temporaryProject({
    ...SHOP_FILES,
    'package.json': {},
    node_modules: `-> ${INSTALLED}/node_modules`,
    ...files,
  });
}

const JEST = 'jest --testTimeout 2000';
const VITEST = 'run --globals --testTimeout 2000';
const FAKE_TIMERS = "vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });";
const NODE_TEST = "import { it } from 'node:test';";

it.each([
  ['supertest', JEST, 'cjs', ''],
  ['fastify', `${JEST} --coverage`, 'cjs', ''],
  ['hono', JEST, 'cjs', "jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] });"],
  ['supertest', `vitest ${VITEST} --pool forks`, 'esm', FAKE_TIMERS],
  ['hono', `vitest ${VITEST} --pool threads`, 'esm', ''],
  ['fastify', `node ${VITEST_5} ${VITEST} --pool threads`, 'esm', ''],
  ['hono', `node ${VITEST_5} ${VITEST}`, 'esm', ''],
  ['hapi', 'mocha --timeout 2000 shop.test.*', 'cjs', ''],
  ['supertest', 'nyc --cache=false mocha --timeout 2000 shop.test.*', 'cjs', ''],
  ['hono', 'node --test shop.test.mjs', 'esm', NODE_TEST],
] as const)(
  'finds the race with %s under %s, and the tests pass',
  async (framework, line, format, prelude) => {
    const directory = projectWith({
      [`shop.test.${format === 'esm' ? 'mjs' : 'js'}`]: testFile(framework, format, prelude),
    });
    const result = await servers.check(directory, line);
    expect(failedOutput(directory, result)).toBe('');
    expect(result).toMatchObject({
      ids: [SHOP_RACE],
      checkedRoutes: ['POST /orders', 'POST /visits'],
      unchecked: [],
    });
    expect(result.findings[0]?.calls[0]?.source).toBe(shopLineOf('select stock'));
  },
);

it.each([`vitest ${VITEST}`, `node ${VITEST_5} ${VITEST}`])(
  'shows the lines of TypeScript under %s',
  async (line) => {
    const directory = projectWith({
      'counter.ts': `import { setImmediate } from 'node:timers/promises';
      interface Counter {
        value: number;
      }
      export const count = (query: (text: string) => Promise<Counter[]>) => async () => {
        const [{ value }] = await query('select value from counters');
        await setImmediate();
        return [200, await query('update counters set value = ' + (value + 1))];
      };`,
      'counter.test.ts': `import { createRequire } from 'node:module';
      import { count } from './counter';
      const require = createRequire(import.meta.url), shop = require('./shop.cjs');
      shop.routes['/counts'] = count(shop.query);
      it('counts', () => require('./shop-test.cjs').withShop((post) => post('/counts')));`,
    });
    const { findings } = await servers.check(directory, line, '--only', 'race POST /counts (counters)');
    expect(findings[0]?.calls.map(({ source }) => source)).toEqual(
      [6, 6, 8, 8].map((at) => `counter.ts:${at}`),
    );
  },
);

const ONCE = "shop.login.userOf = (globalThis.vi ?? jest).fn(() => null).mockReturnValueOnce('ann');";

it.each([
  [JEST, ONCE],
  [`vitest ${VITEST}`, ONCE],
  ...["require('sinon')", "(await import('sinon'))"].map((sinon) => [
    'mocha shop.test.js',
    `${sinon}.stub(shop.login, 'userOf').returns(null).onFirstCall().returns('ann');`,
  ]),
  [`node ${VITEST_5} ${VITEST}`, ONCE],
  [
    'mocha shop.test.js',
    `require('nock')('http://login.test').get('/').reply(200, 'ann');
    const order = shop.routes['/orders'];
    shop.login.userOf = () => 'ann';
    shop.routes['/orders'] = async (body) => (await fetch('http://login.test/'), order(body));`,
  ],
  [
    'mocha shop.test.js',
    `const [passport, stub] = ['passport', 'passport-stub'].map(require);
    passport.deserializeUser((name, done) => done(null, { name: name.trim() }));
    const app = require('express4')().use(passport.initialize(), passport.session(), async ({ user }, response) =>
      response.sendStatus((await shop.handle('/orders', { item: user.name }))[0]));
    stub.install(app);
    stub.login('lamp');
    shop.login.userOf = () => 'ann';
    serve = () => require('node:http').createServer(app);`,
  ],
])('gives the copies of a request a stub that serves one request (%#, %s)', async (line, stubbing) => {
  const directory = projectWith({
    'shop.test.js': `const shop = require('./shop.cjs');
    it('sells', async () => {
      let serve = shop.httpServer;
      ${stubbing}
      await shop.query('update items set stock = 1');
      await require('supertest')(serve()).post('/orders').send({ item: 'lamp' }).expect(201);
    });`,
  });
  expect((await servers.check(directory, line, '--only', SHOP_RACE)).ids).toEqual([SHOP_RACE]);
});

it('gives each worker of jest its own copy of what the global set-up has prepared', async () => {
  const before = servers.dump();
  const meet = (own: string, other: string): string => `it('meets the other worker', async () => {
      const [{ name }] = await shop.query('select oid::text as name from prepared, pg_database where datname = current_database()');
      const fs = require('node:fs');
      fs.writeFileSync('${own}', name);
      while (!fs.existsSync('${other}') || fs.statSync('${other}').size === 0) await new Promise((resolve) => setTimeout(resolve, 20));
      expect(fs.readFileSync('${other}', 'utf8')).not.toBe(name);
    }, 60_000);`;
  const directory = projectWith({
    'setup.js': `const { query, pool } = require('./shop.cjs');
      module.exports = () => query('create table prepared as select 1').then(() => pool.end());`,
    'a.test.js': testFile('supertest', 'cjs', meet('a', 'b')),
    'b.test.js': testFile('fastify', 'cjs', meet('b', 'a')),
  });
  const result = await servers.check(directory, `${JEST} --no-cache --maxWorkers 2 --globalSetup ./setup.js`);
  expect(failedOutput(directory, result)).toBe('');
  expect(result.ids).toEqual([SHOP_RACE]);
  expect(servers.dump()).toBe(before);
});

it('follows postgres.js, and node-redis, which batches the commands of two requests', async () => {
  const directory = projectWith({
    'test.cjs': `const { routes } = require('./shop.cjs'), { withShop } = require('./shop-test.cjs');
      const sql = require('postgres')(process.env.DATABASE_URL), cache = require('redis').createClient({ url: process.env.REDIS_URL });
      routes['/likes'] = async () => [200, await cache.set('likes', Number(await cache.get('likes')) + 1)];
      routes['/counts'] = async () => {
        const [{ value }] = await sql\`select value from counters where id = \${1}\`;
        return [200, await sql\`update counters set value = \${value + 1}\`];
      };
      cache.connect().then(() => withShop(async (post) => [await post('/likes'), await post('/counts')])).then(() => process.exit());`,
  });
  const { ids, findings } = await servers.check(directory, 'node test.cjs');
  expect(ids).toEqual(['race POST /counts (counters)', 'race POST /likes (redis.likes)']);
  for (const { calls } of findings) expect(calls.map(({ by }) => by).sort()).toEqual(['A', 'A', 'B', 'B']);
});

it.each(
  [JEST, 'mocha shop.test.js'].flatMap((runner) => [0, 1].map((failures) => [runner, failures] as const)),
)(
  'ends %s with its own exit code after %i failures, although a job keeps polling',
  async (runner, failures) => {
    const directory = projectWith({
      'shop.test.js': `const { query } = require('./shop.cjs'), timers = require('node:timers');
      const poll = () => query('select 1').then(() => timers.setTimeout(poll, 500));
      it('counts', () => require('./shop-test.cjs').withShop((post) => post('/visits')).then(poll));
      it('fails', () => require('node:assert').equal(${failures}, 0));`,
    });
    const result = await servers.check(
      directory,
      `${runner} || exit 7`,
      '--single-pass',
      '--max-silence',
      '1m',
    );
    expect(result).toMatchObject({
      complete: failures === 0,
      testRun: { exit: `exit code ${7 * failures}` },
    });
  },
);

/** The first file blocks its process if a connection has broken. It is the larger one, because jest starts with that. */
function stallingProject(prelude: string): string {
  const head = `${prelude} const { testShop, withShop } = require('./shop-test.cjs');`;
  return projectWith({
    'a.test.js': `${head} const { routes } = require('./shop.cjs');
      let isBroken = false;
      routes['/first'] = () => routes['/visits']().catch(() => ((isBroken = true), [500, {}]));
      it('counts', async () => {
        await withShop((post) => post('/first'));
        if (isBroken) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
      });`,
    'b.test.js': `${head} it('sells', () => withShop(testShop));`,
  });
}

const STALL_IN_A = [expect.stringContaining('a.test.js, because its event loop was blocked')];
const REQUIRE_IT = "const { it } = require('node:test');";

it.each([
  ['jest -i', ''],
  ['mocha *.test.js', ''],
  ['vitest run --globals --no-file-parallelism', ''],
  ['node --test --test-concurrency=1 *.test.js', REQUIRE_IT],
])('checks the file after one that a fault has stalled: %s', async (runner, prelude) => {
  const result = await servers.check(stallingProject(prelude), runner, '--max-silence', '15s');
  expect(result).toMatchObject({ ids: [SHOP_RACE], complete: false, stalls: STALL_IN_A });
});

it.each([
  ['jest -i', '', ['b.test.js']],
  ['mocha *.test.js', '', ['b.test.js']],
  ['node --test --test-concurrency=1 *.test.js', REQUIRE_IT, []],
])(
  'names the files that a single pass has not run after a stall: %s',
  async (runner, prelude, filesNotRun) => {
    const result = await servers.check(
      stallingProject(prelude),
      runner,
      '--max-silence',
      '8s',
      '--single-pass',
    );
    expect(result).toMatchObject({ complete: false, stalls: STALL_IN_A, filesNotRun });
  },
);

it("takes the names of routes from each framework's router", async () => {
  const directory = projectWith({
    'test.cjs': `const visit = require('./shop.cjs').routes['/visits'], supertest = require('supertest');
      (async () => {
        for (const name of ['fastify', 'fastify4'])
          await require(name)().register(async (app) => app.post('/:kind', visit), { prefix: '/' + name })
            .inject({ method: 'POST', url: '/' + name + '/a' });
        const hapi = require('@hapi/hapi').server();
        hapi.route({ method: 'POST', path: '/hapi/{kind}', handler: visit });
        await hapi.inject({ method: 'POST', url: '/hapi/a' });
        const { Hono } = await import('hono');
        await new Hono().use((_context, next) => next()).post('/hono/:kind', async (context) => context.json(await visit()))
          .request('/hono/a', { method: 'POST' });
        const router = new (require('@koa/router'))({ prefix: '/koa' }).post('/:kind', async (context) => (context.body = await visit()));
        await supertest(new (require('koa'))().use(router.routes()).callback()).post('/koa/a');
        const route = require('koa-route').post('/route/:kind', async (context) => (context.body = await visit()));
        await supertest(new (require('koa'))().use(route).callback()).post('/route/a');
      })();`,
  });
  const { checkedRoutes } = await servers.check(directory, 'node test.cjs', '--experiments', '40');
  expect(checkedRoutes).toEqual(
    ['fastify', 'fastify4', 'hapi', 'hono', 'koa', 'route'].map((name) => `POST /${name}/:kind`),
  );
});

it('names the routes that no test calls, in each framework', async () => {
  const directory = projectWith({
    'test.cjs': `const visit = require('./shop.cjs').routes['/visits'], supertest = require('supertest');
      /** Each framework gets a route that is called, one that only reads, and one that is not called. */
      const fill = (router, handler) => {
        for (const [method, path] of [['post', '/called/:id'], ['get', '/read'], ['delete', '/left/:id']]) router[method](path, handler);
        return router;
      };
      (async () => {
        for (const name of ['express', 'express4']) {
          const express = require(name), router = fill(express.Router(), async (_request, response) => response.json(await visit()));
          await supertest(express().use('/' + name, express().use('/:team', router))).post('/' + name + '/a/called/1');
        }
        for (const name of ['fastify', 'fastify4'])
          await require(name)().register(async (app) => void fill(app, visit), { prefix: '/' + name })
            .inject({ method: 'POST', url: '/' + name + '/called/1' });
        const hapi = require('@hapi/hapi').server();
        hapi.route([['POST', 'called'], ['DELETE', 'left']].map(([method, path]) => ({ method, path: '/hapi/' + path + '/{id}', handler: visit })));
        await hapi.inject({ method: 'POST', url: '/hapi/called/1' });
        const { Hono } = await import('hono');
        await new Hono().use('/guarded/*', (_context, next) => next())
          .route('/hono', fill(new Hono(), async (context) => context.json(await visit()))).request('/hono/called/1', { method: 'POST' });
        const Koa = require('koa'), router = fill(new (require('@koa/router'))(), async (context) => (context.body = await visit()));
        await supertest(new Koa().use(require('koa-mount')('/koa', new Koa().use(router.routes()))).callback()).post('/koa/called/1');
        const nest = require('@nestjs/common');
        class Visits { called() { return visit(); } left() {} }
        for (const [name, method] of [['called', nest.Post], ['left', nest.Delete]])
          method(name + '/:id')(Visits.prototype, name, Object.getOwnPropertyDescriptor(Visits.prototype, name));
        class Root {}
        nest.Controller('nest')(Visits);
        nest.Module({ controllers: [Visits] })(Root);
        const app = await (await require('@nestjs/core').NestFactory.create(Root)).init();
        await supertest(app.getHttpServer()).post('/nest/called/1');
        process.exit();
      })();`,
  });
  const names = ['express/:team', 'express4/:team', 'fastify', 'fastify4', 'hapi', 'hono', 'koa', 'nest'];
  expect(await servers.check(directory, 'node test.cjs', '--experiments', '20')).toMatchObject({
    code: 0,
    untestedRoutes: names.map((name) => `DELETE /${name}/left/:id`),
  });
});

it('continues after a failed test in spite of mocha --bail', async () => {
  const directory = projectWith({
    'shop.test.js': `const { testShop, withShop } = require('./shop-test.cjs');
      it('fails', () => withShop((post) => post('/visits')).then(() => Promise.reject(new Error('too many calls'))));
      it('sells', () => withShop(testShop));`,
  });
  const result = await servers.check(directory, 'mocha --bail shop.test.js', '--single-pass');
  expect(result).toMatchObject({ ids: [SHOP_RACE], testRun: { exit: 'exit code 1' } });
});

it("follows a request through Bluebird's queue", async () => {
  const directory = projectWith({
    'test.cjs': `const { query, routes } = require('./shop.cjs'), Bluebird = require('bluebird'), waiting = [];
      setInterval(() => waiting.shift()?.(), 1);
      routes['/counts'] = () => new Bluebird((resolve) => waiting.push(resolve))
        .then(() => query('select value from counters'))
        .then(([{ value }]) => query('update counters set value = $1', value + 1))
        .then(() => [200, {}]);
      require('./shop-test.cjs').withShop((post) => post('/counts')).then(() => process.exit());`,
  });
  const { findings } = await servers.check(
    directory,
    'node test.cjs',
    '--only',
    'race POST /counts (counters)',
  );
  expect(findings[0]?.calls.map(({ by, source }) => `${by} ${source}`).sort()).toEqual([
    'A test.cjs:4',
    'A test.cjs:5',
    'B test.cjs:4',
    'B test.cjs:5',
  ]);
});
