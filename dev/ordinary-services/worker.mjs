// A worker that ships the orders in a table of jobs. The twin can write an order without its job.
import { setTimeout } from 'node:timers/promises';
import express from 'express';
import { IS_BROKEN, connect, inTransaction } from './database.mjs';

const pool = connect();

express()
  .use(express.json())
  .post('/orders', async ({ body: { item } }, response) => {
    const order = async (client) => {
      const { rows } = await client.query('insert into orders (item) values ($1) returning id', [item]);
      await client.query('insert into jobs (order_id) values ($1)', [rows[0].id]);
    };
    await (IS_BROKEN ? order(pool) : inTransaction(pool, order));
    response.sendStatus(201);
  })
  .listen(8080);

const SHIP = `with done as (delete from jobs returning order_id)
  update orders set is_shipped = true where id in (select order_id from done)`;

for (;;) {
  await pool.query(SHIP).catch((error) => console.error(error));
  await setTimeout(500);
}
