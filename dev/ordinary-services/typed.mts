// TypeScript that tsx runs. The twin transfers money without a transaction.
import assert from 'node:assert';
import { test } from 'node:test';
import express from 'express';
import { IS_BROKEN, connect, inTransaction } from './database.mjs';
import { serve } from './serve.mjs';

interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

const pool = connect();
const app = express().use(express.json());

app.post('/transfers', async (request, response) => {
  const { from, to, amount } = request.body as Transfer;
  const transfer = async (client: typeof pool): Promise<void> => {
    await client.query('update accounts set balance = balance - $2 where id = $1', [from, amount]);
    await client.query('update accounts set balance = balance + $2 where id = $1', [to, amount]);
  };
  await (IS_BROKEN ? transfer(pool) : inTransaction(pool, transfer));
  response.sendStatus(201);
});

const send = await serve(app, pool);

test('transfers money', async () => {
  assert.equal((await send('POST', '/transfers', { from: 'ann', to: 'bob', amount: 10 })).status, 201);
});
