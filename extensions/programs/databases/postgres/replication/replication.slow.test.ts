import { expect, it } from 'vitest';
import { postgres } from '../postgres.ts';
import { orders, withStandby } from '../testing/with-standby.ts';

it('a standby lags behind the primary, rejects writes, and keeps replicating through crashes', () =>
  withStandby({ lag: '5s' }, async (query, world) => {
    expect(await query('bob@replica', 'insert into orders values (2)')).toBe('25006');
    await query('ann@db', 'insert into orders values (2)');
    expect(await query('bob@replica', 'table orders')).toEqual(orders(1));
    await world.sleep('6s');
    expect(await query('bob@replica', 'table orders')).toEqual(orders(1, 2));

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

it('lets a short query finish that conflicts with the log, and then replays the log', () =>
  withStandby({}, async (query, world) => {
    const reading = query('bob@replica', 'select id from orders, pg_sleep(3)');
    await world.sleep('1s');
    await query('ann@db', 'truncate orders');
    expect(await reading).toEqual(orders(1));
    expect(await query('bob@replica', 'table orders')).toEqual([]);
  }));

it('holds back the replay of a vacuum for a transaction that needs the old rows', () =>
  withStandby({}, async (query, world) => {
    await query('bob@replica', 'begin isolation level repeatable read; select 1');
    for (const sql of ['update orders set id = 2', 'vacuum orders']) await query('ann@db', sql);
    await world.sleep('2s');
    expect(await query('bob@replica', 'table orders')).toEqual(orders(1));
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

it.each([
  ['lags behind', { lag: '1ms' }, { lag: '5s' }],
  ['is synchronous, like', { synchronous: true }, { synchronous: true }],
] as const)('a further standby that %s the promoted one follows it', (_name, promoted, further) =>
  withStandby({ ...promoted, failover: '2s' }, async (query, world) => {
    await world.start('reports', postgres({ replicaOf: 'db', ...further }));
    await world.sleep('1s');
    await query('ann@db', 'insert into orders values (2)');
    await world.sleep('1s');
    await world.crash('db');
    await world.sleep('4s');
    await world.restart('db');
    await query('eve@db', 'insert into orders values (3)');
    await world.sleep('12s');
    expect(await query('bob@reports', 'table orders')).toEqual(orders(1, 2, 3));

    for (const node of ['replica', 'reports']) {
      await world.crash(node);
      await world.restart(node);
    }
    await world.sleep('2s');
    await query('joe@db', 'insert into orders select generate_series(4, 30000)');
    await world.sleep('12s');
    expect(await query('joe@reports', 'select count(*)::int from orders')).toEqual([{ count: 30_000 }]);
  }),
);

it('a failover loses what only another standby has received, and that standby stays on the old timeline', () =>
  withStandby({ failover: '2s' }, async (query, world) => {
    await world.start('reports', postgres({ replicaOf: 'db', synchronous: true, lag: '20s' }));
    await world.sleep('1s');
    await world.isolate('replica');
    await query('ann@db', 'insert into orders values (2)');
    await world.crash('db');
    await world.sleep('1s');
    await world.heal();
    await world.sleep('4s');
    await query('eve@db', 'insert into orders values (3)');
    await world.crash('reports');
    await world.restart('reports');
    await world.sleep('25s');
    expect(await query('eve@db', 'table orders')).toEqual(orders(1, 3));
    expect(await query('bob@reports', 'table orders')).toEqual(orders(1, 2));
  }));

it('a standby that starts after a failover gets the log of both primaries', () =>
  withStandby({ failover: '2s' }, async (query, world) => {
    await world.crash('db');
    await world.sleep('4s');
    await query('eve@db', 'insert into orders values (2)');
    await world.start('reports', postgres({ replicaOf: 'db' }));
    await world.sleep('3s');
    expect(await query('bob@reports', 'table orders')).toEqual(orders(1, 2));
  }));
