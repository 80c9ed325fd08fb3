// A test that starts the service itself, and then tries the ports of two decoys.
import assert from 'node:assert';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect } from 'node:net';
import { pool, server } from './app.mjs';

process.env.TOKEN_SECRET = 'of the tests';
await once(server.listen(0), 'listening');
const send = async (options) =>
  (await fetch(`http://localhost:${server.address().port}/notes`, options)).text();

await send({ method: 'POST', body: 'first' });
const client = await pool.connect();
await client.query(`begin; insert into notes values (5, 'uncommitted')`);
await send();
await client.query(`truncate notes; insert into notes values (7, 'fixture'); commit`);
await send({ method: 'POST', body: 'second' });

const [other, metrics] = process.argv.slice(2).map(Number);
await assert.rejects(once(connect(other, '127.0.0.1'), 'connect'), { code: 'ECONNREFUSED' });
createSocket('udp4').send('requests:3|c', metrics, '127.0.0.1', () => process.exit());
