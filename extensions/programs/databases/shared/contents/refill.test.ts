import { expect, it } from 'vitest';
import { isPostgresJson, readMariadbRows, refillStatements } from './refill.ts';

it('refills PostgreSQL tables from both formats of rows', () => {
  const tables = {
    a: JSON.stringify({ text: [{ x: "it's \\", y: null }, { y: '2' }] }),
    b: '[{"x":1}]',
    c: '[]',
  };
  expect(Object.values(tables).map(isPostgresJson)).toEqual([false, true, false]);
  expect(refillStatements({ kind: 'postgres', tables }, ['a', 'b', 'missing'])).toEqual([
    'set session_replication_role = replica',
    'delete from only a',
    `insert into a ("x", "y") overriding system value values (E'it''s \\\\', null), (null, E'2')`,
    'delete from only b',
    `insert into b ("x") overriding system value select "x" from json_populate_recordset(null::b, E'[{"x":1}]')`,
    'delete from only missing',
  ]);
});

it('reads the bytes of MariaDB as hexadecimal digits, and refills every value in that form', async () => {
  const columns = ['bit', 'blob', 'float', 'text'].map((type) => ({ name: type, type }));
  const text = await readMariadbRows(
    (statement) => {
      expect(statement).toBe(
        'select hex(cast(`bit` as binary)) as c0, hex(cast(`blob` as binary)) as c1, cast(cast(`float` as double) as char) as c2, cast(`text` as char) as c3 from `a`',
      );
      return Promise.resolve([{ c0: '0F', c1: null, c2: '1', c3: null }]);
    },
    'a',
    columns,
  );
  expect(refillStatements({ kind: 'mariadb', tables: { a: text, b: '[]' } })).toEqual([
    'set foreign_key_checks = 0',
    'delete from `a`',
    "insert into `a` (`bit`, `blob`, `float`, `text`) values (x'0f', null, _utf8mb4 x'31', null)",
    'delete from `b`',
  ]);
});

it('reads a column of an unknown type as bytes', async () => {
  const query = (statement: string) => Promise.resolve([{ c0: statement.includes('hex(') ? '0F' : 'text' }]);

  expect(await readMariadbRows(query, 'a', [{ name: 'b', type: 'tensor' }])).toBe('[{"b":{"hex":"0F"}}]');
});

it.each([
  [/`odd`/, 'a.odd (tensor): refused'],
  [/from/, 'refused'],
])('names the cause if statements that match %s fail: %s', async (failing, message) => {
  const query = (statement: string) =>
    failing.test(statement) ? Promise.reject(new Error('refused')) : Promise.resolve([]);
  const columns = [
    { name: 'id', type: 'int' },
    { name: 'odd', type: 'tensor' },
  ];

  await expect(readMariadbRows(query, 'a', columns)).rejects.toMatchObject({ message });
});

it.each(['postgres', 'mariadb'] as const)('writes no value of %s as the directive of a migration', (kind) => {
  const rows = [{ x: 'a\n-- Down Migration\nb ---> statement-breakpoint' }];
  const tables = { a: JSON.stringify(kind === 'postgres' ? { text: rows } : rows) };
  expect(refillStatements({ kind, tables }).join()).not.toMatch(/--|\n/);
});
