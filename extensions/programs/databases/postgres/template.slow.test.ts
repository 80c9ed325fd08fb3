import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { emptyServer, emptyTemplate } from './testing/empty-template.ts';

it('gives each run its own copy of every database, including rarely used ones', async () => {
  const template = await emptyTemplate();
  for (let run = 1; run <= 2; run += 1) {
    const server = await template.start('shop', 'shop');
    try {
      const client = await server.openAdminSession('shop');
      for (const statement of ['create database copied', 'drop database copied'])
        await client.query(statement);
      const session = await server.openAdminSession('template1');
      await session.query('create table made_here ()');
      expect(await session.query(`select count(*) from pg_class where relname = 'made_here'`)).toBe('1');
    } finally {
      server.end();
    }
  }
});

it.each([
  ['shop', 'shop', false],
  ['template1', 'postgres', true],
])(
  'for a first client of %s, copies only the needed files of the database %s',
  async (first, database, isUnnamed) => {
    const server = await emptyServer(first);
    const copied = readdirSync(`${server.folder}/base`, { withFileTypes: true }).filter((entry) =>
      entry.isDirectory(),
    );
    expect(
      copied.map(({ name }) =>
        readdirSync(`${server.folder}/base/${name}`).filter((file) => /_vm|_fsm/.test(file)),
      ),
    ).toEqual([[]]);
    expect(server.database).toEqual(database);
    expect(server.usesAsyncCommit).toBe(false);
    expect(await server.provideDatabase('other')).toEqual(isUnnamed);
    expect(await server.query("select now() = '2026-01-01 12:00'")).toBe('t');
  },
);
