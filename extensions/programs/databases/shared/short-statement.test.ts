import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shortenStatements } from './short-statement.ts';

it.each([
  [
    `select b.id, b.room_id, to_char(b.day, 'YYYY-MM-DD "from"') as day, b.status
     from bookings b where b.id = 7 for update`,
    'select … from bookings b where b.id = 7 for update',
  ],
  [
    "insert into bookings (room_id, guest_id, day) values (1, 2, '2026-03-01') returning id, room_id, day",
    "insert into bookings (room_id, guest_id, day) values (1, 2, '2026-03-01') …",
  ],
  [
    "insert into bookings (room_id, guest_id, day, status) values (1, 2, '2026-03-01', 'reserved') returning id",
    "insert into bookings (…) values (1, 2, '2026-03-01', 'reserved') …",
  ],
  [
    'select b.id, b.day from bookings b join rooms r on r.id = b.room_id where r.id = 1 order by b.day',
    'select … from bookings b join rooms r on r.id = b.room_id where r.id = 1 …',
  ],
  [
    `select "id", "room_id", "day" from "bookings" where ("bookings"."room_id" = 1 and "bookings"."day" = 'a "b"')`,
    `select … from bookings where (bookings.room_id = 1 and bookings.day = 'a "b"')`,
  ],
  [
    `update guests set credit_cents = credit_cents - 5000, changed_at = now() where id = 2 and credit_cents >= 5000`,
    'update guests set … where id = 2 and credit_cents >= 5000',
  ],
  [
    `select * from bookings where room_id = 1 and day between '2026-03-01' and '2026-03-31' and status <> 'cancelled' and guest_id = 3`,
    'select * from bookings where room_id = 1 and day betw… and guest_id = 3',
  ],
])('keeps the table and the condition when it shortens the statement %s', (statement, short) => {
  expect(shortenStatements([statement])).toBe(short);
});

it('divides the available length among several statements', () => {
  const names = ['orders', 'items', 'payments'];
  const deletes = names.map((name) => `delete from ${name} where customer_id = 123456789 and id = 1`);
  const short = shortenStatements(deletes).split('; ');
  expect(short.map((each) => each.slice(0, 14))).toEqual(deletes.map((each) => each.slice(0, 14)));
});

it('shortens arbitrary text without throwing', async () => {
  const words = fc.constantFrom(
    "'",
    '"',
    '(',
    ')',
    'select ',
    ' from ',
    ' where ',
    'x',
    ' ',
    ' returning ',
    '1',
  );
  await fc.assert(
    fc.property(fc.array(words, { maxLength: 80 }), (parts) => {
      expect(shortenStatements([parts.join('')]).length).toBeLessThanOrEqual(80);
    }),
    { seed: 1 },
  );
});

const LONG = 'x'.repeat(80);

it.each([
  [`select 1 from a order by ${LONG} limit 1`, 'select 1 from a … limit 1'],
  [
    `select * from a join items as it on ${LONG} left join c on y join d dd on z`,
    'select * from a join items as it … left join c … join d dd …',
  ],
  [
    `with a as (${LONG}) update b set c = 205 where id = 1`,
    'with a as (…) update b set c = 205 where id = 1',
  ],
  [`update a set b = f(1, 2), c = ${LONG} where id = 1`, 'update a set b = f(1, 2), … where id = 1'],
  [`with a as (select ((1)) from ${LONG} returning b) table a`, 'with a as (…) table a'],
  [`insert into a(${LONG}) values ('it''s', (1))`, "insert into a (…) values ('it''s', (1))"],
  [`select ${LONG}, ' from ' from "a1", "B" where (c`, 'select … from a1, "B" where (c'],
  [`select ${LONG}`, `select ${'x'.repeat(46)}…${'x'.repeat(26)}`],
  [' select\n  "a" ', 'select "a"'],
])('shortens %j', (statement, short) => {
  expect(shortenStatements([statement])).toBe(short);
});

it.each([
  [1, 80],
  [2, 39],
  [4, 30],
])('shortens each of %i statements only as far as needed for %i characters', (count, length) => {
  const shortened = (statement: string) =>
    shortenStatements(Array.from({ length: count }, () => statement)).split('; ')[0];
  const [quoted, plain] = ['select "a" from ', 'select a from '].map((start) => start.padEnd(length, 'x'));
  expect([quoted, `${quoted}x`, `${plain.slice(0, -2)} returning b`].map(shortened)).toEqual([
    quoted,
    plain.slice(0, -1),
    `${plain.slice(0, -2)} …`,
  ]);
});
