import { expect, it } from 'vitest';
import { Template } from './template.ts';

it('gives each run its own copy of every database, including rarely used ones', async () => {
  const template = await Template.of(
    { schema: [], migrate: null, watched: { state: null, invariants: {} } },
    '',
  );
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
