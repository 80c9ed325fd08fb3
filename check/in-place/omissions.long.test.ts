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
