import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { SHOP_RACE, ShopServers, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();

/** A project whose `code` adds routes to `app`, and whose test posts to each path. */
function expressProject(code: string, paths: readonly string[]): string {
  return shopProject(
    `const app = require('express')();
    const count = async (table, column) => {
      const [row] = await query('select * from ' + table);
      await query('update ' + table + ' set ' + column + ' = $1', row[column] + 1);
    };
    const serve = (work) => (request, response) => work(request).then(() => response.json({}), () => response.status(500).json({}));
    ${code}
    const server = app.listen(0, '127.0.0.1');
    await require('node:events').once(server, 'listening');
    for (const path of ${JSON.stringify(paths)}) await postTo(server.address().port)(path);`,
    { 'lockstep/check.yaml': '' },
  );
}

it('reaches the last route within a small budget, also if the service becomes slow', async () => {
  const directory = shopProject(`
    const early = ['/a', '/b', '/c', '/d', '/e'], order = routes['/orders'];
    for (const path of early) routes[path] = routes['/visits'];
    let calls = 0;
    routes['/orders'] = (body) => {
      if ((calls += 1) > 2) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Number(process.env.STALL_MS));
      return order(body);
    };
    await withShop(async (post) => { for (const path of early) await post(path); await testShop(post); });`);
  const check = (ms: number) =>
    servers.check(directory, `STALL_MS=${ms} node test.cjs`, '--experiments', '60');
  const { ids, checkedRoutes, probes } = await check(0);
  expect(ids).toEqual([SHOP_RACE]);
  expect(checkedRoutes).toHaveLength(7);
  expect(await check(300)).toMatchObject({ ids, checkedRoutes, probes });
});

it("counts a route under its router's name, and accepts both ids of its finding", async () => {
  const directory = expressProject(
    "app.post('/2/shelves/:kind', serve(() => count('counters', 'value')));",
    ['Lamp', 'Chair', 'Desk', 'Rug', 'Vase', 'Bed'].map((kind) => `/2/shelves/${kind}`),
  );
  const check = (...options: string[]) => servers.check(directory, 'node test.cjs', ...options);
  const idOf = (kind: string): string => `race POST /:id/shelves/${kind} (counters)`;
  const alias = 'race POST /2/shelves/:kind (counters)';
  expect(await check()).toMatchObject({
    checkedRoutes: ['POST /2/shelves/:kind'],
    findings: [{ id: idOf('Lamp'), alias }],
  });
  expect((await check('--only', alias)).ids).toEqual([idOf('Lamp')]);
  expect((await check('--only', idOf('Bed'))).ids).toEqual([idOf('Bed')]);

  const file = join(directory, 'lockstep/check.yaml');
  await check('--accept');
  expect(readFileSync(file, 'utf8')).toMatch(/- race in .* \(counters\)$/m);
  expect((await check()).code).toBe(0);
  writeFileSync(file, JSON.stringify({ accept: [alias] }));
  expect((await check()).code).toBe(0);
  writeFileSync(file, JSON.stringify({ accept: [idOf('Lamp')] }));
  expect(await check()).toMatchObject({
    code: 0,
    accepted: expect.arrayContaining([idOf('Lamp')]) as string[],
  });
});

it('checks each operation behind a parameter', async () => {
  const directory = expressProject(
    `app.post('/rpc/:action', serve(({ params }) => params.action === 'racy' ? count('counters', 'value') : routes['/visits']()));`,
    ['a', 'b', 'c', 'd', 'e', 'racy'].map((action) => `/rpc/${action}`),
  );
  expect((await servers.check(directory, 'node test.cjs')).ids).toEqual(['race POST /rpc/racy (counters)']);
});

it("judges a middleware's write once, but not a handler's write to the same table", async () => {
  const directory = expressProject(
    `app.use((request, response, next) => count('counters', 'value').catch(() => {}).then(() => next()));
    for (const path of ['/a', '/b']) app.post(path, serve(async () => {}));
    app.post('/own', serve(() => query('update counters set value = value + 10').catch(() => {})));`,
    ['/a', '/b', '/own'],
  );
  const { findings, minor } = await servers.check(directory, 'node test.cjs', '--experiments', '60');
  // The middleware of another route may also overwrite what the handler of /own has written.
  const names = findings.flatMap(({ id, alias, title }) =>
    title.includes('/own') && !id.includes('/own') && alias === undefined ? [] : (alias ?? id),
  );
  expect(names.sort()).toEqual([
    'half-done POST /own',
    'race POST /own (counters)',
    'race middleware (counters)',
  ]);
  const causes = new Set(findings.flatMap(({ id, causeIds }) => (id.startsWith('race') ? causeIds : [])));
  expect([...causes]).toEqual(['race in count at test.cjs (counters)']);
  expect(minor).toMatchObject([{ id: 'half-done POST /a', alias: 'half-done middleware (counters)' }]);
});

it('takes a session that is saved after the response for the write of a middleware, but not a commit', async () => {
  const directory = expressProject(
    `app.use((request, response, next) => {
      const { end } = response;
      response.end = (...args) => Promise.resolve(request.save?.()).catch(() => {}).then(() => end.apply(response, args));
      next();
    });
    app.post('/token', serve(async (request) => (request.save = routes['/visits'])));
    app.post('/commit', serve(async (request) => {
      const client = await pool.connect();
      request.save = () => client.query('commit').finally(() => client.release(true));
      await client.query('begin; update items set stock = 0');
    }));`,
    ['/token', '/commit'],
  );
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({
    ids: ['half-done POST /commit'],
    minor: [{ alias: 'half-done middleware (counters)' }],
  });
});

it('says that a stub has worked only once', async () => {
  const directory = shopProject(`const users = ['ann'];
    login.userOf = () => users.pop() ?? null;
    await withShop((post) => post('/orders', { item: 'lamp' }));`);
  expect((await servers.check(directory, 'node test.cjs')).unchecked).toEqual([
    { route: 'POST /orders', reason: expect.stringContaining('a stub may work only once') as string },
  ]);
});

it.each([
  ['', ['race POST /board/:id (guests)']],
  ['for update', []],
])('lets two rows compete for the last berth, which is read with %j', async (lock, ids) => {
  const directory = expressProject(
    `await query('create table guests as select id, false as aboard from generate_series(1, 2) id');
    app.post('/board/:id', async ({ params }, response) => {
      const client = await pool.connect();
      const board = async () => {
        await client.query('begin; select * from counters ${lock}');
        const { rowCount } = await client.query('select id from guests where aboard and id <> $1', [params.id]);
        if (rowCount === 0) await client.query('update guests set aboard = true where id = $1', [params.id]);
        await client.query('commit');
        return rowCount === 0 ? 200 : 409;
      };
      const status = await board().catch(() => 500);
      client.release(status === 500);
      response.status(status).json({});
    });`,
    ['/board/1'],
  );
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({ ids, complete: true });
});
