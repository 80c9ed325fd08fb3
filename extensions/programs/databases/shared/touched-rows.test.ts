import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { touchedBy } from './touched-rows.ts';

it.each([
  ["select stock from items where id = 'lamp' for update", ["items where id = 'lamp'"], []],
  ["UPDATE items set stock = 1 where id = 'lamp'", [], ["items where id = 'lamp'"]],
  ["update items set stock = 1 where id = 'lamp' and stock = 2", [], ["items where id = 'lamp'"]],
  ['update items set stock = 1 where id = 2 or stock = 3', [], ['items']],
  ["insert into orders values ('update me') on conflict do update set n = 1", [], ['orders']],
  [
    "insert into orders (item, at, n) values ('a, b', now(), 3::int) on conflict (item) where n = 4 do nothing",
    [],
    ["orders where item = 'a, b' and n = 3"],
  ],
  ['insert into orders (item, n) values (1, 2), (3, 4)', [], ['orders']],
  ['insert into old (id) select id from orders where id = 3', ['orders'], ['old']],
  ['delete from "orders" where "orders"."id" = 3', [], ['orders where id = 3']],
  [
    'select 1 from orders o join items as i on i.id = o.item where o.id = 3 and i.stock = 0 and n = 1',
    ['orders where id = 3', 'items where stock = 0'],
    [],
  ],
  ['select 1 from orders o join orders p on p.id = o.id where o.id = 3', ['orders'], []],
  ['select 1 from orders where id in (select id from old where n = 3)', ['orders', 'old'], []],
  ['copy orders (id, item) from stdin', [], ['orders']],
  ['copy orders to stdout', ['orders'], []],
  ['INSERT IGNORE INTO orders (id) VALUES (3)', [], ['orders where id = 3']],
  ['replace into orders (id) values (3)', [], ['orders where id = 3']],
  ['update low_priority ignore orders set n = 1 where id = 3', [], ['orders where id = 3']],
  ['delete quick from orders where id = 3', [], ['orders where id = 3']],
  ['update delayed set n = 1', [], ['delayed']],
  ['rename table orders to old', [], ['orders']],
  ['create unique index concurrently if not exists one on orders (item)', [], ['orders']],
  ['merge into only app.orders', [], ['app.orders']],
  [
    'drop table if exists old; alter table orders; truncate table items; truncate jobs',
    [],
    ['old', 'orders', 'items', 'jobs'],
  ],
  ['create index on orders (id)', [], ['orders']],
  [
    'copy orders(id)from stdin; copy items (id, n) to stdout; copy jobs from stdin',
    ['items'],
    ['orders', 'jobs'],
  ],
  ['select 1 from only orders for no key update nowait', ['orders'], []],
  [
    "update orders set total=1, note = 'x' where id=-12 and total = 2 and note = 'y'",
    [],
    ['orders where id = -12'],
  ],
  ['select 1 from orders where a = 1 + b and c = 1.5 and d = 2*e and id = 34', ['orders where id = 34'], []],
  [
    "insert into orders(a,b,c,d)values(f(1, 2),1 + 2,-34,'it''s')",
    [],
    ["orders where c = -34 and d = 'it''s'"],
  ],
  [
    'insert into orders (id, total) values (1, 2) on conflict do update set total = 3',
    [],
    ['orders where id = 1'],
  ],
  ['insert into orders (id, n) values (1, (select 1 from items))', ['items'], ['orders where id = 1']],
  ['insert into orders (id) values (1) , (2)', [], ['orders']],
  ['insert into orders (id) values (1) returning id, n', [], ['orders where id = 1']],
  ['insert into orders (id, n) values (1', [], ['orders where id = 1']],
  ['delete from orders where id = 1; delete from items where id = 2', [], ['orders', 'items']],
  ['select count(*) filter (where n = 1) from orders where id = 2', ['orders'], []],
  ['commit', [], []],
])('finds the rows that %s reads and changes', (statement, reads, changes) => {
  expect(touchedBy(statement).rows).toEqual({ reads, changes });
  const spaced = statement.replace(/'[^']*'| /g, (part) => (part === ' ' ? ' \n ' : part));
  expect(touchedBy(spaced).rows).toEqual({ reads, changes });
});

it('touchedBy does not throw on text that is not SQL', async () => {
  const words = [
    'select ',
    'from ',
    'where ',
    'insert into ',
    'values ',
    'a ',
    "'",
    '"',
    '(',
    ')',
    ',',
    '= ',
    '1 ',
  ];
  const text = fc.array(fc.oneof(fc.constantFrom(...words), fc.string()), { maxLength: 30 });
  await fc.assert(
    fc.property(text, (parts) => {
      const { tables, rows } = touchedBy(parts.join(''));
      expect(rows.changes.map((each) => each.split(' where ')[0])).toEqual(tables.changes);
    }),
    { seed: 1 },
  );
});

it('accepts a literal of many megabytes', () => {
  expect(touchedBy(`update files set data = '${'x'.repeat(9e6)}'`).rows.changes).toEqual(['files']);
});
