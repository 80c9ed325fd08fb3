import { expect, it } from 'vitest';
import { checkInvariantQueries, tablesOf } from './invariant-queries.ts';
import { MARIADB, POSTGRES } from './sql-tokens.ts';

it.each([
  ['select * from items where stock < 0', ['items']],
  ['select 1 from shop."Orders" o join refunds r on r.id = o.id', ['shop."Orders"', 'refunds']],
  ['select * from orders, refunds', ['orders', 'refunds']],
  ['select * from orders where id not in (select id from paid)', ['orders', 'paid']],
  ['with late as (select * from orders where late) select * from late', ['orders']],
  ['select sum(n) from accounts having sum(n) <> 100', ['accounts']],
  ['select * from dead_letters', []],
  ['select d.id from dead_letters as d order by id limit 3;', []],
  ['table dead_letters', []],
  ['select id from errors union all select id from items where stock < 0', ['items']],
  ['select * from pg_catalog.pg_locks where not granted', []],
  ['select * from broken_rules()', []],
])('%s needs rows in %j', (query, tables) => {
  expect(tablesOf(query, POSTGRES).needed).toEqual(tables);
});

it.each([
  ['a = null', true],
  ['a <> NULL', true],
  ['a!=null', true],
  ['null = a', true],
  ['null <> a', true],
  ['a is null', false],
  ['a is not null = b is null', false],
  ['a <=> null', false],
  ['null <=> a', false],
  ['f(a := null, b => null)', false],
  ["a = 'b = null' /* = null */", false],
  ['a = nullif(b, 0)', false],
])('the condition %s is refused: %s', (condition, isRefused) => {
  const check = () =>
    checkInvariantQueries('mariadb', { rule: `select * from t where ${condition}` }, MARIADB);
  if (isRefused) expect(check).toThrow("the invariant 'rule' compares with NULL");
  else expect(check).not.toThrow();
});
