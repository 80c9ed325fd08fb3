import { EventEmitter } from 'node:events';
import pg from 'pg';
import { expect, it } from 'vitest';
import { contexts, newContext } from './context.ts';
import { PooledClients } from './pooled-clients.ts';

/** A client without a server. */
class Client extends EventEmitter {
  _queryable = true;
  _ending = false;
  connect = (done: () => void) => done();
  end = () => (this._ending = true);
}

/** Returns a real pool whose only client a copy has taken. */
async function takenByCopy() {
  const clients = new PooledClients();
  const pool = new pg.Pool({ Client, max: 1, idleTimeoutMillis: 0 });
  pool.on('acquire', (client: Client) => clients.acquired(pool, client));
  const client = await contexts.run(newContext(1, true), () => pool.connect());
  return { clients, pool, client };
}

it('gives the place of a leaked client to a waiting test', async () => {
  const { clients, pool, client } = await takenByCopy();
  const waiting = pool.connect();
  expect(clients.evict()).toBe(true);
  expect(await waiting).not.toBe(client);
});

it('lets the owner of an evicted client release it exactly once', async () => {
  const { clients, pool, client } = await takenByCopy();
  clients.evict();
  client.release();
  expect(pool.idleCount).toBe(0);
  expect(() => client.release()).toThrow('already been released');
});

it('keeps a client that a test has taken after a copy', async () => {
  const { clients, pool, client } = await takenByCopy();
  client.release();
  await pool.connect();
  expect(clients.evict()).toBe(false);
  expect(pool.totalCount).toBe(1);
});
