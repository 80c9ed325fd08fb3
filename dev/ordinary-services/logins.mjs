// Logins with sessions, and tests of their refusals. The twin overdraws an account.
import assert from 'node:assert';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import express from 'express';
import { IS_BROKEN, connect } from './database.mjs';
import { serve } from './serve.mjs';

const pool = connect();
const app = express().use(express.json());

app.post('/login', async ({ body: { name, password } }, response) => {
  const { rowCount } = await pool.query('select from accounts where id = $1 and password = $2', [
    name,
    password,
  ]);
  if (rowCount === 0) return response.sendStatus(401);
  const token = randomUUID();
  await pool.query('insert into sessions values ($1, $2)', [token, name]);
  response.json({ token });
});

app.post('/withdrawals', async ({ headers, body: { amount } }, response) => {
  const token = headers.authorization?.replace('Bearer ', '') ?? '';
  const { rows } = await pool.query(
    'select id, balance from accounts join sessions on account = id where token = $1',
    [token],
  );
  if (rows.length === 0) return response.sendStatus(401);
  if (rows[0].balance < amount) return response.sendStatus(409);
  const guard = IS_BROKEN ? '' : 'and balance >= $2';
  const { rowCount } = await pool.query(`update accounts set balance = balance - $2 where id = $1 ${guard}`, [
    rows[0].id,
    amount,
  ]);
  response.sendStatus(rowCount === 0 ? 409 : 201);
});

const send = await serve(app, pool);
const withdraw = async (headers) => (await send('POST', '/withdrawals', { amount: 60 }, headers)).status;

test('refuses a wrong password', async () => {
  assert.equal((await send('POST', '/login', { name: 'ann', password: 'a-guess' })).status, 401);
});
test('refuses a withdrawal without a login', async () => assert.equal(await withdraw({}), 401));
test('pays out no more than the balance', async () => {
  const { token } = await (await send('POST', '/login', { name: 'ann', password: 'first-phrase' })).json();
  assert.equal(await withdraw({ authorization: `Bearer ${token}` }), 201);
  assert.equal(await withdraw({ authorization: `Bearer ${token}` }), 409);
});
