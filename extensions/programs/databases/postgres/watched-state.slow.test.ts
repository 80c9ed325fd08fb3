import { expect, it, vi } from 'vitest';
import { emptyServer } from './testing/empty-template.ts';
import { WatchedState } from './watched-state.ts';

it('keeps the state while its table is locked, and forgets it when the table is gone', async () => {
  const server = await emptyServer();
  const client = await server.openAdminSession('shop');
  const open = vi.spyOn(server, 'openAdminSession');
  const watched = new WatchedState({
    state: 'select n from t; ',
    invariants: { rows: 'table t', constant: "select ';' as text" },
  });
  const rows = [1, 2, 3, 4].map((n) => ({ n }));
  await client.query('create table t as select generate_series(1, 4) n');
  expect(await new WatchedState({ state: null, invariants: {} }).check(server)).toEqual([]);
  expect(await watched.check(server)).toMatchObject([
    { sentence: 'rows', broken: rows.slice(0, 3) },
    { broken: [{ text: ';' }] },
  ]);
  expect(watched.rows).toMatchObject(rows);
  expect(
    await new WatchedState({ state: null, invariants: { rows: 'table t' } }).check(server),
  ).toMatchObject([{ broken: rows.slice(0, 3) }]);
  await client.query('begin; lock table t');
  expect(await watched.check(server)).toMatchObject([
    { unavailable: { cause: 'locked', message: 'a client has locked one of its tables' } },
  ]);
  expect(watched.rows).toMatchObject(rows);
  expect(open).toHaveBeenCalledTimes(2);
  server.database = 'template1';
  expect(await watched.check(server)).toMatchObject([{ unavailable: { cause: 'missing' } }]);
  expect(watched.rows).toBeUndefined();

  const fatal = new WatchedState({
    state: null,
    invariants: { ends: 'select pg_terminate_backend(pg_backend_pid())' },
  });
  expect({ first: await fatal.check(server), afterTermination: await fatal.check(server) }).toMatchObject({
    first: [{ unavailable: { message: 'its session was terminated' } }],
    afterTermination: [],
  });
  expect(open).toHaveBeenCalledTimes(5);
  await expect(new WatchedState({ state: 'select 1 / 0', invariants: {} }).check(server)).rejects.toThrow(
    "'select 1 / 0': division by zero",
  );
});
