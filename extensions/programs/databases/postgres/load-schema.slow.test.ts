import { expect, it } from 'vitest';
import { loadSchema } from './load-schema.ts';
import { emptyTemplate } from './testing/empty-template.ts';

it('executes a file without psql, and reports the line of an error', async () => {
  const template = await emptyTemplate();
  const server = await template.start('postgres', 'postgres');
  const load = (text: string): Promise<void> =>
    loadSchema({ file: 'shop.sql', text, up: text }, { ...server.schemaDatabase(), programs: '/nowhere' });
  try {
    await load('create table items (id text);\ninsert into items values (1), (2);');
    const session = await server.schemaDatabase().session();
    expect(await session.query('select count(*) from items')).toBe('2');
    session.close();
    await expect(load('select 1;\n\nselect 1 from "ïtems"')).rejects.toMatchObject({
      message: 'relation "ïtems" does not exist',
      line: 3,
    });
    await expect(load('select 1;\nalter table orders add x int')).rejects.toMatchObject({
      message: 'relation "orders" does not exist',
      line: undefined,
    });
    await expect(load('copy items from stdin')).rejects.toThrow('it needs psql');
  } finally {
    server.end();
  }
});
