// Tests with a database of their own, which they reset. The twin loses a like.
import assert from 'node:assert';
import { beforeEach, test } from 'node:test';
import express from 'express';
import { IS_BROKEN, connect } from './database.mjs';
import { serve } from './serve.mjs';

const pool = connect(`${process.env.DATABASE_URL}_test`);
const app = express();

app.post('/posts/:id/likes', async ({ params: { id } }, response) => {
  const { rows } = await pool.query('select likes from posts where id = $1', [id]);
  if (rows.length === 0) return response.sendStatus(404);
  if (IS_BROKEN) await pool.query('update posts set likes = $2 where id = $1', [id, rows[0].likes + 1]);
  else await pool.query('update posts set likes = likes + 1 where id = $1', [id]);
  response.sendStatus(204);
});

const send = await serve(app, pool);

beforeEach(() => pool.query('truncate posts; insert into posts values (1, 0)'));
test('counts a like', async () => assert.equal((await send('POST', '/posts/1/likes')).status, 204));
test('refuses an unknown post', async () => assert.equal((await send('POST', '/posts/2/likes')).status, 404));
