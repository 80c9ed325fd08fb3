import { expect, it, onTestFinished } from 'vitest';
import { readerOf } from '../../../check/experiments/state/stores.ts';
import { emptyTemplate } from './testing/empty-template.ts';
import { logIn, logOut } from './testing/real-client.ts';

const rows = (...all: number[]) => ({ t: JSON.stringify({ text: all.map((n) => ({ n: String(n) })) }) });

it('takes snapshots of the database that was used last, as its only open transaction sees it', async () => {
  const server = await (await emptyTemplate()).testServer();
  onTestFinished(() => server.close());
  const open = (user: string) => logIn((client) => server.accept(client), { user, database: '' });
  const contents = async () => (await server.snapshot(readerOf))();
  const seen = async () => [(await contents()).tables, server.isInTransaction];
  const empty = { kind: 'postgres', database: '', schema: '', tables: {}, sequences: {} };
  expect(await contents()).toEqual(empty);

  const [admin, ann, bob] = [await open(''), await open('shop'), await open('shop')];
  await admin.query('begin');
  await ann.query('create table t (n serial); insert into t default values');
  const first = await contents();
  expect(first).toMatchObject({ database: 'shop', tables: rows(1), sequences: { 'public.t_n_seq': '1' } });
  expect(first.schema).toMatch(/^[^\\]*CREATE TABLE public\.t [^\\]*$/);
  expect((await server.snapshot(readerOf)).others?.size).toBe(0);
  await ann.query('begin; insert into t values (2)');
  expect(await seen()).toEqual([rows(1, 2), false]);
  await bob.query('begin');
  expect(await seen()).toEqual([rows(1), true]);

  for (const client of [ann, bob]) await logOut(client);
  for (const statement of ['commit', 'drop database shop']) await admin.query(statement);
  expect(await contents()).toEqual({ ...empty, database: 'postgres' });
});
