import { expect, it } from 'vitest';
import { program } from '../../../runtime/program.ts';
import type { ScriptWorld } from '../../../script/script-world.ts';
import { simulate } from '../../../script/simulate.ts';
import { postgres } from '../postgres.ts';
import type { PostgresReplicaOptions } from './options.ts';

const client = program('../testing/client.mjs');
const db = postgres({
  replicas: true,
  invariants: { 'no order is negative': 'select * from orders where id < 0' },
});

type Query = (host: string, sql: string) => Promise<unknown>;

function withStandby(
  options: PostgresReplicaOptions,
  script: (query: Query, world: ScriptWorld) => Promise<void>,
) {
  return simulate(1, async (world) => {
    await world.start('db', db);
    await world.start('replica', postgres({ replicaOf: 'db', ...options }));
    await world.start('client', client);
    const query: Query = (host, sql) => world.call('client', 'inSession', `postgres://${host}/shop`, sql);
    await query('ann@db', 'create table orders (id int); insert into orders values (1)');
    await world.sleep('6s');
    await script(query, world);
  });
}

const orders = (...ids: number[]) => ids.map((id) => ({ id }));

it('a standby lags behind the primary, rejects writes, cancels queries that conflict with replay, and keeps replicating through crashes', () =>
  withStandby({ lag: '5s' }, async (query, world) => {
    expect(await query('bob@replica', 'insert into orders values (2)')).toBe('25006');
    await query('ann@db', 'insert into orders values (2)');
    expect(await query('bob@replica', 'table orders')).toEqual(orders(1));
    await world.sleep('6s');
    expect(await query('bob@replica', 'table orders')).toEqual(orders(1, 2));

    const sleeping = query('bob@replica', 'select pg_sleep(60) from orders');
    await query('ann@db', 'alter table orders add note text; alter table orders drop note');
    expect(await sleeping).toBe('40001');

    for (const node of ['db', 'replica']) {
      await world.crash(node);
      await world.restart(node);
    }
    await world.sleep('2s');
    await query('eve@db', 'insert into orders select generate_series(3, 30000)');
    await world.sleep('8s');
    expect(await query('eve@replica', 'select count(*)::int from orders')).toEqual([{ count: 30_000 }]);
  }));

it('keeps the connection of a conflicting query, however long its cancellation takes in real time', () =>
  withStandby({}, async (query) => {
    const session = await query('bob@replica', 'select pg_backend_pid()');
    // The server logs the statement before it aborts the transaction.
    const sleeping = query('bob@replica', `select pg_sleep(60) from orders -- ${'x'.repeat(3_000_000)}`);
    await query('ann@db', 'select pg_sleep(10)');
    await query('ann@db', 'truncate orders');
    expect(await sleeping).toBe('40001');
    expect(await query('bob@replica', 'select pg_backend_pid()')).toEqual(session);
  }));

it.each([
  [false, orders(1, 3)],
  [true, orders(1, 2, 3)],
])(
  "a promoted standby takes over the primary's host name and invariants (synchronous: %s)",
  async (synchronous, expected) => {
    const run = withStandby({ lag: '5s', failover: '2s', synchronous }, async (query, world) => {
      await query('ann@db', 'insert into orders values (2)');
      await world.crash('db');
      await world.sleep('4s');
      await world.restart('db');
      expect(await query('eve@db', 'insert into orders values (3); table orders')).toEqual(expected);
      await query('eve@db', 'insert into orders values (-1)');
    });
    await expect(run).rejects.toThrow('no order is negative');
  },
);
