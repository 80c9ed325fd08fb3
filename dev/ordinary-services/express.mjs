// Express with its own error handler, and negative tests beside a positive one. The twin sells the last lamp twice.
import assert from 'node:assert';
import { test } from 'node:test';
import express from 'express';
import { IS_BROKEN, connect, inTransaction } from './database.mjs';
import { serve } from './serve.mjs';

const pool = connect();
const app = express().use(express.json());

app.post('/orders', async ({ body: { item } }, response) => {
  if (typeof item !== 'string') return response.sendStatus(400);
  const status = await inTransaction(pool, async (client) => {
    const { rows } = await client.query(
      `select stock from items where id = $1 ${IS_BROKEN ? '' : 'for update'}`,
      [item],
    );
    if (rows.length === 0) return 404;
    if (rows[0].stock < 1) return 409;
    await client.query('update items set stock = stock - 1 where id = $1', [item]);
    await client.query('insert into orders (item) values ($1)', [item]);
    return 201;
  });
  response.sendStatus(status);
});

const send = await serve(app, pool);

for (const [name, item, status] of [
  ['sells the last lamp', 'lamp', 201],
  ['refuses a lamp that is sold out', 'lamp', 409],
  ['refuses an unknown item', 'sofa', 404],
  ['refuses an order without an item', undefined, 400],
])
  test(name, async () => assert.equal((await send('POST', '/orders', { item })).status, status));
