import { describe, expect, it } from 'vitest';
import { plainPaint } from '../../reports/index.ts';
import { checkSummary } from './report/check-summary.ts';
import {
  CORRECT,
  ORDER,
  OVERSELLS,
  PASSED,
  REQUESTS,
  SQL_INVARIANT,
  STATE,
  accepting,
  checked,
} from './testing/stock-service.ts';

describe('a check fails', { timeout: 120_000 }, () => {
  it('on a SQL invariant that requests in sequence violate, and shows them', async () => {
    const report = await checked({ handler: OVERSELLS, db: SQL_INVARIANT });
    expect(report.ids).toEqual(['violation POST /orders (no-stock-is-below-zero)']);
    expect(checkSummary(report, plainPaint, false).slice(0, 13).join('\n')).toMatchInlineSnapshot(`
      "VIOLATION  POST /orders and POST /orders
        declared             no stock is below zero
        A, then B  201, 201  stock -1

        A  POST /orders
        B  the same request

        A  conn 1  update items set stock = stock - 1 returning stock  app.mjs:6
        B  conn 1  update items set stock = stock - 1 returning stock  app.mjs:6

        cause   a property of the system is violated
        id      violation POST /orders (no-stock-is-below-zero)
        replay  npm run sim -- replay out/check/violation-post-orders-no-stock-is-below-zero-0e65/trace.jsonl"
    `);
  });

  it('on each of two invariants, with its own proof', async () => {
    const db = `invariants: { a: 'select 1 as a from items where stock < 0', b: 'select 1 as b from items where stock < 0' }`;
    const { findings } = await checked({ handler: OVERSELLS, db });
    expect(findings.map(({ id, seen }) => [id, seen[0]?.state])).toEqual([
      ['violation POST /orders (a)', 'a 1'],
      ['violation POST /orders (b)', 'b 1'],
    ]);
  });

  it('on an invariant that only a later request of the flow violates', async () => {
    const { ids } = await checked({ handler: OVERSELLS, stock: 5, db: SQL_INVARIANT, flow: ORDER.repeat(6) });
    expect(ids).toEqual(['violation POST /orders (no-stock-is-below-zero)']);
  });

  it("on an invariant over a database's state", async () => {
    const options = `properties: [always('in stock', ({ state }) => (state('db')?.[0]?.stock ?? 0) >= 0)]`;
    const { ids } = await checked({ handler: OVERSELLS, db: STATE, options });
    expect(ids).toEqual(['violation POST /orders (in-stock)']);
  });

  it('on an invariant with a memory, which only an interruption violates', async () => {
    const handler = `await take();
      await query('select stock from items').catch(async (error) => {
        await query('update items set stock = stock + 1');
        throw error;
      });
      return 201;`;
    const options = `properties: [always('stock never rises', {
      initial: Infinity,
      remember: ({ state }, least) => Math.min(least, state('db')?.[0]?.stock ?? least),
      holds: ({ state }, least) => (state('db')?.[0]?.stock ?? least) === least,
    })]`;
    const { findings } = await checked({ handler, db: STATE, options });
    expect(findings.find(({ kind }) => kind === 'violation')).toMatchObject({
      id: 'violation POST /orders (stock-never-rises)',
      trigger: { fault: { kind: 'break-before' } },
    });
  });

  it("on an invariant over the responses to the system's requests", async () => {
    const options = `${REQUESTS} properties: [always('one sale', ({ responses }) =>
      responses.filter(({ node, response }) => node === 'ann' && response.status === 201).length <= 1)]`;
    const { ids } = await checked({ handler: OVERSELLS, options, flow: '' });
    expect(ids).toEqual(['violation POST /orders (one-sale)']);
  });

  it('on an assertion in a route that only reads', async () => {
    const handler = `if (request.method === 'POST') { ${CORRECT} }
      always('the list is never empty', (await query('select stock from items'))[0].stock > 0);
      return 200;`;
    const { ids } = await checked({ handler, flow: `${ORDER} await send('GET', '/items');` });
    expect(ids).toEqual(['violation GET /items (the-list-is-never-empty)']);
  });

  it('on two owners in a race', async () => {
    const handler = `const claim = owning('stock');
      try { await query('select stock from items'); ${CORRECT} } finally { claim.end(); }`;
    const { findings } = await checked({ handler, options: 'properties: [lockstep.oneOwner()]' });
    expect(findings).toMatchObject([
      { id: 'violation POST /orders (one-owner)', seen: [{ label: 'concurrently' }] },
    ]);
  });

  it('on a job that is done twice', async () => {
    const handler = `done('welcome'); ${CORRECT}`;
    const { ids } = await checked({ handler, options: 'properties: [lockstep.doneAtMostOnce()]' });
    expect(ids).toEqual(['violation POST /orders (done-at-most-once)']);
  });

  it("on an invariant over Redis's state", async () => {
    const { ids } = await checked({
      start: "const cache = new (await import('ioredis')).Redis('cache').on('error', () => {});",
      handler: "await cache.incr('sales'); return 201;",
      nodes: "cache: lockstep.redis({ state: { sales: 'GET sales' } }),",
      options: "properties: [always('one sale', ({ state }) => Number(state('cache')?.sales ?? 0) <= 1)]",
    });
    expect(ids).toContain('violation POST /orders (one-sale)');
  });

  it('with one finding if a race is what violates an invariant', async () => {
    const handler = `if ((await query('select stock from items'))[0].stock < 1) return 409; ${OVERSELLS}`;
    expect((await checked({ handler, db: SQL_INVARIANT })).ids).toEqual(['race POST /orders (items)']);
  });

  it('on an assertion at the start of the service', async () => {
    await expect(checked({ start: "always('the queue is known', false);" })).rejects.toThrow(
      'an assertion fails when the service starts: the queue is known',
    );
  });

  it('on a crash that the second request of a sequence causes', async () => {
    const handler = `if (await take('where stock > 0')) return 201;
      setImmediate(() => { throw new Error('sold out'); });
      return 409;`;
    const { ids } = await checked({ handler });
    expect(ids).toEqual([expect.stringMatching(/^crash \(.*sold out/)]);
  });
});

describe('a check passes', { timeout: 120_000 }, () => {
  it('a service that keeps its invariants', async () => {
    const options = `${REQUESTS} properties: [
      always('in stock', ({ state }) => (state('db')?.[0]?.stock ?? 0) >= 0 && state('ann') !== undefined),
      always('one sale', ({ responses }) => responses.filter(({ response }) => response.status === 201).length <= 1),
    ]`;
    expect(await checked({ db: `${SQL_INVARIANT}, ${STATE}`, options, flow: '' })).toMatchObject(PASSED);
  });

  it('a service whose assertion only the restoring of the data breaks, if the accept file says so', async () => {
    const handler = `const row = await take('where stock > 0');
      if (row === undefined) return 409;
      always('no item is sold twice', !sold.has(row.stock));
      sold.add(row.stock);
      return 201;`;
    const files = accepting('unproven violation (no-item-is-sold-twice)');
    expect(await checked({ handler, start: 'const sold = new Set();', files })).toMatchObject(PASSED);
  });

  it('an invariant with a memory that the restoring of the data would break', async () => {
    const options = `properties: [always('stock never rises', {
      initial: Infinity,
      remember: ({ state }, least) => Math.min(least, state('db')?.[0]?.stock ?? least),
      holds: ({ state }, least) => (state('db')?.[0]?.stock ?? least) === least,
    })]`;
    expect(await checked({ db: STATE, options })).toMatchObject(PASSED);
  });

  it('properties that need the end of a run', async () => {
    const options = `properties: [
      always('sold out in a minute', ({ now, state }) => now < 60e6 || state('db')?.[0]?.stock === 0),
      lockstep.doneAtLeastOnce({ submit: { method: 'POST', url: 'http://app:8080/jobs/{job}' } }),
      lockstep.sometimes('a lamp is returned'),
    ]`;
    expect(await checked({ db: STATE, options })).toMatchObject(PASSED);
  });

  it("an invariant over responses that the flow's own requests would violate", async () => {
    const options = `requests: { ann: [{ url: 'http://app:8080/health' }] },
      properties: [always('healthy', ({ responses }) => responses.every(({ response }) => response.status === 200))]`;
    expect(await checked({ options, files: accepting('unchecked healthy') })).toMatchObject(PASSED);
  });

  it('an owner that an experiment kills', async () => {
    const handler = `const turn = queue.then(async () => {
        const claim = owning('stock');
        try { await query('update items set stock = stock'); ${CORRECT} } finally { claim.end(); }
      });
      queue = turn.catch(() => {});
      return turn;`;
    const app = "machine: 'one'";
    const options = 'properties: [lockstep.oneOwner()]';
    const { ids, minor } = await checked({ handler, start: 'let queue = Promise.resolve();', app, options });
    expect({ ids, minor }).toEqual({ ids: [], minor: [] });
  });

  it('an invariant against exits, although an experiment kills the service', async () => {
    const handler = `await query('update items set stock = stock'); ${CORRECT}`;
    const options = "properties: [always('it runs', ({ state }) => state('app')?.exitCode === undefined)]";
    expect(await checked({ handler, options })).toMatchObject(PASSED);
  });

  it('a violation that the system accepts', async () => {
    const options = `accept: [{ failure: 'no-stock-is-below-zero | db | stock #', reason: 'We order more.' }]`;
    expect(await checked({ handler: OVERSELLS, db: SQL_INVARIANT, options })).toMatchObject(PASSED);
  });

  it('a violation whose cause the accept file lists', async () => {
    const files = {
      'lockstep/check.yaml': 'accept:\n  - violation in POST /orders (no-stock-is-below-zero)\n',
    };
    expect(await checked({ handler: OVERSELLS, db: SQL_INVARIANT, files })).toMatchObject({
      ...PASSED,
      accepted: ['violation POST /orders (no-stock-is-below-zero)'],
    });
  });
});

describe('a check is incomplete', { timeout: 120_000 }, () => {
  it('if the data violates an invariant before any request', async () => {
    expect(await checked({ handler: OVERSELLS, stock: -1, db: SQL_INVARIANT })).toMatchObject({
      verdict: 'incomplete',
      ids: [],
      minor: [{ id: 'violation before the requests (no-stock-is-below-zero)' }],
    });
  });

  it('if the data of MariaDB does so', async () => {
    const nodes = `shop: lockstep.mariadb({ database: 'shop', schema: '../schema.sql', ${SQL_INVARIANT} }),`;
    expect((await checked({ handler: OVERSELLS, stock: -1, nodes })).minor).toMatchObject([
      { id: 'violation before the requests (no-stock-is-below-zero)' },
    ]);
  });

  it('if a violation may be due to the responses that an experiment lacks', async () => {
    const handler = `if (request.url === '/orders') { ${CORRECT} }
      await query('update items set stock = stock + 1');
      return 200;`;
    const options = `requests: { ann: ['deliveries', 'orders'].map((path) => ({ method: 'POST', url: 'http://app:8080/' + path })) },
      properties: [always('a sale needs a delivery', ({ responses }) => {
        const count = (status) => responses.filter(({ response }) => response.status === status).length;
        return count(201) === 0 || count(200) > 0 || responses.length > 1;
      })]`;
    expect(await checked({ handler, stock: 0, options, flow: '' })).toMatchObject({
      verdict: 'incomplete',
      ids: [],
      minor: [{ id: 'violation POST /orders (a-sale-needs-a-delivery)' }],
    });
  });

  it('if the second request of a sequence gets no response', async () => {
    const handler = "return (await take('where stock > 0')) ? 201 : new Promise(() => {});";
    expect((await checked({ handler })).partlyChecked).toEqual([
      { route: 'POST /orders', reason: expect.stringContaining('in sequence') as string },
    ]);
  });

  it('if a request contradicts the OpenAPI file of a mock', async () => {
    const parameters = [{ name: 'item', in: 'query', required: true, schema: { type: 'string' } }];
    const paths = { '/prices': { get: { parameters, responses: { 200: { description: 'a price' } } } } };
    expect(
      await checked({
        handler: `await fetch('http://prices/prices'); ${CORRECT}`,
        nodes: "prices: lockstep.httpService({ openapi: '../prices.json' }),",
        files: { 'prices.json': { openapi: '3.0.0', paths } },
      }),
    ).toMatchObject({ verdict: 'incomplete', omissions: [expect.stringContaining('contradicts')] });
  });

  it('if the service continues without a command that is not simulated', async () => {
    const start = "try { (await import('node:child_process')).execSync('convert --version'); } catch {}";
    expect(await checked({ start })).toMatchObject({
      verdict: 'incomplete',
      omissions: [expect.stringContaining('did not find the command convert')],
    });
  });
});
