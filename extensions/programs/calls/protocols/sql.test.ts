import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MARIADB, POSTGRES, SQLITE } from '../../databases/shared/sql-tokens.ts';
import { sqlOperation } from './sql.ts';

/** Each statement has a space between all tokens, and is followed by the tables that it reads and writes. */
const STATEMENTS = [
  [
    POSTGRES,
    "select extract ( year from day ) , 'x' from a , ( b join only s . c using ( id ) ) order by x , y for update",
    'a b c',
    '',
  ],
  [
    POSTGRES,
    "with gone as ( delete from a using b returning x , y ) insert into c ( x ) select 'x' from gone",
    'b gone',
    'a c',
  ],
  [POSTGRES, "insert into a values ( 'x' ) , ( 2 ) on conflict ( id ) do update set x = 1 , y = 2", '', 'a'],
  [POSTGRES, 'update tables set x = y is distinct from z from b , unnest ( x )', 'b', 'tables'],
  [
    POSTGRES,
    'merge into a using b on x when matched then update set y = 1 when not matched then insert values ( 1 )',
    'b',
    'a',
  ],
  [POSTGRES, 'truncate table a , b', '', 'a b'],
  [POSTGRES, 'copy a ( x ) from stdin', '', 'a'],
  [POSTGRES, 'select 1 from a , pg_type', 'a pg_type', ''],
  [POSTGRES, 'select pg_catalog . pg_advisory_lock ( 1 )', '', ''],
  [POSTGRES, 'begin isolation level serializable', '', ''],
  [POSTGRES, "do 'x'", '*', '*'],
  [POSTGRES, 'execute sell ( 1 )', '*', '*'],
  [POSTGRES, 'select 1 into a', '*', '*'],
  [
    MARIADB,
    "insert ignore a set x = replace ( y , 'x' , 'x' ) on duplicate key update x = 1 , y = 2",
    '',
    'a',
  ],
  [MARIADB, 'update low_priority a join b on x , c set y = 1', '', 'a b c'],
  [MARIADB, 'set @x = ( select x from a )', 'a', ''],
  [MARIADB, 'set statement max_statement_time = 1 for delete from a', '*', '*'],
  [MARIADB, 'call shop . sell ( )', 'sell', 'sell'],
  [SQLITE, "insert or replace into [a] values ( 'x' )", '', 'a'],
] as const;
const HOUSEKEEPING = [
  '',
  "set time zone 'UTC'",
  'SELECT 1+1 AS result',
  'with r as (select 1 from pg_range) select 1 from pg_type, r',
];

it.each(STATEMENTS)('finds the tables in any spelling: %j %s', (syntax, sql, reads, writes) =>
  fc.assert(
    fc.property(
      fc.array(fc.constantFrom(' ', '\n\t', "/* it's; from z */", ' -- update z\n'), { minLength: 1 }),
      fc.constantFrom("'information_schema'", "'; delete from z'", "'it''s -- $1'"),
      fc.constantFrom(...HOUSEKEEPING),
      fc.boolean(),
      (gaps, literal, prefix, isUpperCase) => {
        const words = sql
          .split(' ')
          .map((word, at) => `${gaps[at % gaps.length]}${word === "'x'" ? literal : word}`);
        const batch = `${prefix};${words.join('')}`;
        const operation = sqlOperation(isUpperCase ? batch.toUpperCase() : batch, syntax);
        expect(operation?.reads.join(' ')).toEqual(reads);
        expect(operation?.writes.join(' ')).toEqual(writes);
        expect(operation?.shape).toBe(sqlOperation(sql, syntax)?.shape);
      },
    ),
    { seed: 1, numRuns: 20 },
  ),
);

it('ignores a batch only if all of it is housekeeping', () => {
  expect(sqlOperation(HOUSEKEEPING)).toBeNull();
  expect(sqlOperation(['show a -- b', 'insert into a values (1); commit'])).toMatchObject({
    onlyInserts: true,
    ends: 'commit',
  });
  expect(sqlOperation('insert into a values (1); delete from a')?.onlyInserts).toBe(false);
});

it('sees a write behind any sequence of keywords', () =>
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...STATEMENTS.flatMap(([, sql]) => sql.split(' ')))), (words) => {
      expect(sqlOperation(`${words.join(' ')}; delete from last`)?.writes).toContain('last');
    }),
    { seed: 1, numRuns: 500 },
  ));
