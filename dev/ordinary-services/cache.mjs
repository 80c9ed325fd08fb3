// Prices that Redis caches for a minute. The twin takes the stock and writes the order without a transaction.
import express from 'express';
import { Redis } from 'ioredis';
import { IS_BROKEN, connect, inTransaction } from './database.mjs';

const pool = connect();
const cache = new Redis(process.env.REDIS_URL).on('error', (error) => console.error(error));

async function priceOf(item) {
  const cached = await cache.get(`price:${item}`).catch(() => null);
  if (cached !== null) return Number(cached);
  const { rows } = await pool.query('select price from items where id = $1', [item]);
  await cache.set(`price:${item}`, rows[0].price, 'EX', 60).catch(() => {});
  return rows[0].price;
}

express()
  .use(express.json())
  .post('/orders', async ({ body: { item } }, response) => {
    const price = await priceOf(item);
    const sell = async (client) => {
      await client.query('update items set stock = stock - 1 where id = $1', [item]);
      await client.query('insert into orders (item) values ($1)', [item]);
    };
    await (IS_BROKEN ? sell(pool) : inTransaction(pool, sell));
    response.status(201).json({ price });
  })
  .listen(8080);
