// Fastify with its validation, error handler and inject(). The twin books one seat twice.
import assert from 'node:assert';
import { after, test } from 'node:test';
import fastify from 'fastify';
import { IS_BROKEN, connect, inTransaction } from './database.mjs';

const pool = connect();
const app = fastify();
const body = { type: 'object', required: ['seat'], properties: { seat: { type: 'integer' } } };

app.post('/bookings', { schema: { body } }, async ({ body: { seat } }, reply) => {
  const isFree = await inTransaction(pool, async (client) => {
    if (!IS_BROKEN) await client.query('select pg_advisory_xact_lock($1)', [seat]);
    const { rowCount } = await client.query('select from bookings where seat = $1', [seat]);
    if (rowCount === 0) await client.query('insert into bookings (seat) values ($1)', [seat]);
    return rowCount === 0;
  });
  return reply.code(isFree ? 201 : 409).send();
});

after(() => pool.end());

for (const [name, seat, status] of [
  ['books a free seat', 7, 201],
  ['refuses a taken seat', 7, 409],
  ['refuses a seat that is no number', 'best', 400],
])
  test(name, async () => {
    const response = await app.inject({ method: 'POST', url: '/bookings', payload: { seat } });
    assert.equal(response.statusCode, status);
  });
