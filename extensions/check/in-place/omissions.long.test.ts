import { expect, it } from 'vitest';
import { ShopServers, failedOutput, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();

const containing = (text: string): string => expect.stringContaining(text) as string;

it('names the routes that use Redis or a connection outside a pool, and no other', async () => {
  const directory = shopProject(`
    const client = new (require('pg').Client)(process.env.DATABASE_URL);
    const redis = new (require('ioredis'))(process.env.REDIS_URL);
    await Promise.all([client.connect(), redis.ping()]);
    routes['/restock'] = async () => [200, (await client.query('update items set stock = stock + 1')).rowCount];
    routes['/cached'] = async () => (await redis.get('greeting'), routes['/visits']());
    await withShop(async (post) => [await post('/restock'), await post('/cached'), await post('/visits')]);`);
  const result = await servers.check(directory, 'node test.cjs');
  expect(failedOutput(directory, result)).toBe('');
  expect(result).toMatchObject({
    ids: [],
    complete: false,
    checkedRoutes: ['POST /cached', 'POST /restock', 'POST /visits'],
    partlyChecked: [{ route: 'POST /restock', reason: containing('outside a pool') }],
    uninterruptedRoutes: [{ route: 'POST /cached', reason: containing('Redis') }],
  });
});

/** A file for `node:test` that calls one route. With `other`, it keeps its copy until that file has one too. */
function testFile(name: string, other: string | null): string {
  return `const { existsSync, writeFileSync } = require('node:fs');
    const { routes } = require('./shop.cjs'), { withShop } = require('./shop-test.cjs');
    routes['/likes'] = routes['/views'] = routes['/visits'];
    require('node:test')('counts', async () => {
      await withShop((post) => post('/${name}'));
      writeFileSync('${name}', '');
      while (!existsSync('${other ?? name}')) await require('node:timers/promises').setTimeout(50);
    });`;
}

it.each([
  [2, [{ routes: ['POST /likes', 'POST /views'], reason: containing('one at a time') }]],
  [1, undefined],
])(
  'names the pairs of routes that are not raced, with a concurrency of %i',
  async (workers, unracedPairs) => {
    const directory = shopProject('', {
      'likes.test.cjs': testFile('likes', workers > 1 ? 'views' : null),
      'views.test.cjs': testFile('views', workers > 1 ? 'likes' : null),
    });
    const result = await servers.check(directory, `node --test --test-concurrency=${workers} *.test.cjs`);
    expect(failedOutput(directory, result)).toBe('');
    expect(result).toMatchObject({
      ids: [],
      complete: workers === 1,
      checkedRoutes: ['POST /likes', 'POST /views'],
    });
    expect(Reflect.get(result, 'unracedPairs')).toEqual(unracedPairs);
    // Each route is raced against itself and interrupted. Any further combination is a pair.
    expect(result.probes.done > 4).toBe(unracedPairs === undefined);
  },
);
