import { describe, expect, it } from 'vitest';
import { orders, withStandby } from '../testing/with-standby.ts';
import type { Query } from '../testing/with-standby.ts';

const BEGIN = 'begin isolation level repeatable read';

/** For each kind of conflict: what a standby's session holds, and the primary's statements that need it. */
const CONFLICTS = {
  lock: { holds: 'begin; table orders', writes: ['begin; lock orders; commit'] },
  snapshot: { holds: `${BEGIN}; select 1`, writes: ['update orders set id = 1', 'vacuum orders'] },
  'buffer pin': {
    holds: 'begin; declare rows cursor for table orders; fetch rows',
    writes: ['begin; insert into orders values (9); rollback', 'vacuum (truncate false) orders'],
  },
};

describe.each(Object.entries(CONFLICTS))('a conflict with a %s', (_, { holds, writes }) => {
  /** Starts the conflict with the session `bob`. The row in `marks` follows it in the log. */
  async function conflict(query: Query): Promise<void> {
    await query('ann@db', 'create table marks (id int)');
    await query('ann@db', 'select pg_sleep(1)');
    await query('bob@replica', holds);
    for (const sql of [...writes, 'insert into marks values (1)']) await query('ann@db', sql);
  }
  const isReplayed = async (query: Query) => ((await query('eve@replica', 'table marks')) as []).length > 0;

  it('holds back the replay until the transaction ends', () =>
    withStandby({}, async (query, world) => {
      await conflict(query);
      await world.sleep('28s');
      expect(await isReplayed(query)).toBe(false);
      expect(await query('bob@replica', 'commit')).toEqual([]);
      expect(await isReplayed(query)).toBe(true);
    }));

  it('cancels a statement after 30 s', () =>
    withStandby({}, async (query, world) => {
      await conflict(query);
      const start = world.now;
      expect(await query('bob@replica', 'select pg_sleep(60)')).toBe('40001');
      expect((world.now - start) / 1e6).toSatisfy((seconds: number) => seconds > 29.5 && seconds < 31.5);
      expect(await isReplayed(query)).toBe(true);
    }));

  it('ends a session that is idle in its transaction after 30 s', () =>
    withStandby({}, async (query, world) => {
      await conflict(query);
      await world.sleep('32s');
      expect(await isReplayed(query)).toBe(true);
      expect(await query('bob@replica', 'commit')).toBe('disconnected');
    }));

  it('ends with a crash of the standby', () =>
    withStandby({}, async (query, world) => {
      await conflict(query);
      await world.sleep('2s');
      await world.crash('replica');
      await world.restart('replica');
      await world.sleep('5s');
      expect(await isReplayed(query)).toBe(true);
    }));

  it('delays a promotion, which loses nothing that the standby has received', () =>
    withStandby({ failover: '2s' }, async (query, world) => {
      await conflict(query);
      await world.sleep('1s');
      await world.crash('db');
      await world.sleep('10s');
      expect(world.logs('replica')).toEqual([]);
      await query('bob@replica', 'commit');
      await world.sleep('1s');
      expect(await query('joe@db', 'insert into marks values (2); table marks')).toEqual(orders(1, 2));
    }));
});

it('replays the log during a transaction that does not conflict with it', () =>
  withStandby({}, async (query, world) => {
    await query('bob@replica', 'begin; table orders');
    await query('ann@db', 'insert into orders values (2)');
    await world.sleep('1s');
    expect(await query('bob@replica', 'table orders')).toEqual(orders(1, 2));
  }));

it('makes a new query wait behind the lock that the replay waits for', () =>
  withStandby({}, async (query, world) => {
    await query('bob@replica', 'begin; table orders');
    await query('ann@db', 'truncate orders');
    await world.sleep('1s');
    const reading = query('eve@replica', 'table orders');
    await world.sleep('5s');
    await query('bob@replica', 'commit');
    expect(await reading).toEqual([]);
  }));

it('ends a deadlock between a query and the replay without waiting for 30 s', () =>
  withStandby({}, async (query, world) => {
    await query('ann@db', 'create table marks (id int)');
    await world.sleep('1s');
    await query('bob@replica', 'begin; table orders');
    await query('ann@db', 'begin; lock marks');
    await query('joe@db', 'insert into orders values (2)');
    await world.sleep('1s');
    const [reading, start] = [query('bob@replica', 'table marks'), world.now];
    await world.sleep('3s');
    await query('ann@db', 'truncate orders; commit');
    expect(await reading).toBe('40P01');
    expect((world.now - start) / 1e6).toBeLessThan(6);
  }));

it('counts the 30 s from the time at which the standby fell behind', () =>
  withStandby({}, async (query, world) => {
    await query('ann@db', 'create table marks (id int)');
    await world.sleep('1s');
    await query('bob@replica', 'begin; table orders');
    const [reading, start] = [query('eve@replica', 'begin; table marks; select pg_sleep(60)'), world.now];
    for (const sql of ['truncate orders', 'truncate marks', 'insert into orders values (2)']) {
      await query('ann@db', sql);
      await world.sleep('5s');
    }
    await query('bob@replica', 'commit');
    expect(await reading).toBe('40001');
    expect((world.now - start) / 1e6).toBeCloseTo(30, 0);
  }));

it.each([1, 2, 3])(
  'serves the requests behind a cancelled statement only after the replay (attempt %i)',
  () =>
    withStandby({}, async (query, world) => {
      await query('ann@db', 'create table marks (id int)');
      await query('ann@db', 'select pg_sleep(1)');
      const counts = Array<string>(12).fill('select count(*) from marks');
      const results = world.call(
        'client',
        'pipelined',
        'postgres://bob@replica/shop',
        'select pg_sleep(60)',
        ...counts,
      );
      await world.sleep('1s');
      for (const sql of [...CONFLICTS.snapshot.writes, 'insert into marks values (1)'])
        await query('ann@db', sql);
      expect(await results).toEqual(['40001', ...Array<string>(12).fill('1')]);
    }),
);
