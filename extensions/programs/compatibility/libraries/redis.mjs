import { createClient } from 'redis';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real Redis, which is a node. */
await exchangeSales(async () => {
  const redis = await createClient({ url: process.env.REDIS_URL }).connect();
  await redis.set('lamp', 2);
  return async () => {
    const [left] = await redis.multi().decr('lamp').incr('sold').exec();
    return left;
  };
});
