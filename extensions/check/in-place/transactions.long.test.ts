import { expect, it } from 'vitest';
import { SHOP_RACE, ShopServers, failedOutput, shopLineOf, shopProject } from './testing/shop-servers.ts';
import type { CheckedInPlace } from './testing/shop-servers.ts';

const servers = new ShopServers();

/** Runs `code` after the test has begun a transaction on `client`. */
async function check(code: string, variables = ''): Promise<CheckedInPlace> {
  const directory = shopProject(`login.userOf = () => 'ann';
    await query('update items set stock = 1');
    const client = await pool.connect();
    await client.query('begin');
    ${code}`);
  const result = await servers.check(directory, `${variables} node test.cjs`);
  expect(failedOutput(directory, result)).toBe('');
  return result;
}

const SHARE = 'pool.query = (...args) => client.query(...args);';
const ORDER = "await withShop((post) => post('/orders', { item: 'lamp' }));";

it("checks a route beside another test's transaction, which keeps its locks and its rows", async () => {
  const result = await check(`
    await client.query("update items set stock = 5 where name = 'desk'; insert into orders (item) values ('desk')");
    ${ORDER}
    await client.query('commit');
    assert.deepEqual(await query('select sum(stock), (select count(*) from orders) from items'), [{ sum: 5, count: 5 }]);`);
  expect(result).toMatchObject({ ids: [SHOP_RACE], complete: true });
});

it('checks a request that gets the connection of a transaction which has ended meanwhile', async () => {
  const result = await check(`pool.options.max = 1;
    let committed;
    login.userOf = () => (committed ??= client.query('commit').then(() => client.release()));
    ${ORDER}`);
  expect(result).toMatchObject({ ids: [SHOP_RACE], complete: true });
});

it.each(['superuser', 'nosuperuser'])(
  "finds a race inside the tests' transaction, and leaves that as it was (%s)",
  async (kind) => {
    servers.sql(`create role of_${kind} login createdb ${kind} password 'secret'`);
    servers.sql(`create database of_${kind} template shop owner of_${kind}`, 'postgres');
    for (const table of ['items', 'orders', 'counters'])
      servers.sql(`alter table ${table} owner to of_${kind}`, `of_${kind}`);
    const result = await check(
      `${SHARE}
    await query("insert into items values ('rug', 1)");
    const settings = { name: 'settings', text: "select name, setting from pg_settings where source <> 'default'" }, before = await query(settings);
    await withShop(async (post) => [await post('/orders', { item: 'rug' }), await post('/visits'), await post('/visits')]);
    assert.deepEqual(await query("select orders.id, value from orders, counters where item = 'rug'"), [{ id: 4, value: 44 }]);
    assert.deepEqual(await query(settings), before);
    await query('rollback');
    assert.equal((await query('select * from items')).length, 2);`,
      `DATABASE_URL=${servers.url(`of_${kind}`).replace(/\/\/.*@/, `//of_${kind}:secret@`)}`,
    );
    expect(result).toMatchObject({
      ids: [SHOP_RACE],
      complete: false,
      checkedRoutes: ['POST /orders', 'POST /visits'],
    });
    expect(result.findings[0]?.calls.map(({ by, source }) => `${by} ${source}`).sort()).toEqual(
      ['A', 'B'].flatMap((by) =>
        ['select stock', 'const [order]'].map((text) => `${by} ${shopLineOf(text)}`),
      ),
    );
  },
);

it('restores with a savepoint if a deferred trigger keeps the rows from being written', async () => {
  servers.sql("create role deferring login createdb password 'secret'");
  servers.sql('create database deferred template shop owner deferring', 'postgres');
  servers.sql(
    `${['items', 'orders', 'counters'].map((table) => `alter table ${table} owner to deferring;`).join('')}
    create function nothing() returns trigger language plpgsql as $$ begin return null; end $$;
    create constraint trigger late after insert on orders deferrable initially deferred for each row execute function nothing()`,
    'deferred',
  );
  const result = await check(
    `${SHARE} ${ORDER}
    assert.deepEqual(await query("select stock, count(*)::int from items, orders where name = 'lamp' group by 1"), [{ stock: 0, count: 4 }]);`,
    `DATABASE_URL=${servers.url('deferred').replace(/\/\/.*@/, '//deferring:secret@')}`,
  );
  expect(result.ids).toEqual([SHOP_RACE]);
});

it('names the correct routes that would look wrong on one connection', async () => {
  const { ids, unchecked } = await check(`${SHARE}
    const count = (first, last = 'select 1') => async () => {
      await query(first);
      const [{ value }] = await query('select value from counters');
      await query('update counters set value = $1', value + 1);
      return [200, await query(last)];
    };
    routes['/advisory'] = count('select pg_advisory_lock(1)', 'select pg_advisory_unlock(1)');
    routes['/locked'] = count('select from counters FOR NO KEY UPDATE');
    routes['/nested'] = count('savepoint own', 'release savepoint own');
    routes['/whole'] = count('begin; lock counters', 'commit');
    routes['/unique'] = count("insert into items values ('rug', 1)");
    await withShop(async (post) => { for (const path of ['/advisory', '/locked', '/nested', '/unique', '/whole']) await post(path); });
    assert.equal((await query('select value from counters'))[0].value, 47);`);
  expect(ids).toEqual([]);
  expect(
    unchecked.map(({ route, reason }) => `${route}: ${/own locks|failed statement/.exec(reason)?.[0]}`),
  ).toEqual([
    'POST /advisory: own locks',
    'POST /locked: own locks',
    'POST /nested: own locks',
    'POST /unique: failed statement',
    'POST /whole: own locks',
  ]);
});

it.each([
  ['before the response', 'await query(INSERT)'],
  ['in the background', 'await inBackground(INSERT)'],
  [
    'after the response',
    'void query(`select pg_sleep(case when exists (${FIND}) then 1.5 else 0 end); ${INSERT}`).catch(() => {})',
  ],
])('loses only the interleaving in which a statement fails %s', async (_, insert) => {
  const result = await check(`${SHARE}
    const FIND = "select from items where name = 'rug'", INSERT = "insert into items values ('rug', 1)";
    const inBackground = require('node:async_hooks').AsyncResource.bind(query);
    routes['/rug'] = async () => {
      if ((await query(FIND)).length > 0) return [409, {}];
      ${insert};
      query('update counters set value = value + 1').catch(() => {});
      return [201, {}];
    };
    await withShop((post) => post('/rug'));
    assert.equal((await query('select value from counters'))[0].value, 43);`);
  expect(result).toMatchObject({ ids: [], unchecked: [], complete: false, checkedRoutes: ['POST /rug'] });
});
