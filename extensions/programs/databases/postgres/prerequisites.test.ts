import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { allowsTransaction, prerequisitesOf } from './prerequisites.ts';

const of = (up: string) => prerequisitesOf([{ file: 'a.sql', text: up, up }]);

it.each([
  ['grant select on a to Reader, "Writer", group staff, public with grant option', 'reader Writer staff'],
  ['revoke all on a from anon, pg_monitor', 'anon'],
  ['create policy p on a for select to one, two using (x similar to y)', 'one two'],
  ['create policy p on a using (x similar to y); alter policy p on a rename to q', ''],
  ['grant admins to ann', 'ann admins'],
  ["alter role app set search_path = 'x'; set role worker", 'app worker'],
  ['do $$ begin if true then grant usage on schema s to late; end if; end $$', 'late'],
  ["do $x$ begin execute 'create role made'; end $x$; create user app; grant all on a to made, app", ''],
  ['-- create role gone;\ngrant all on a to gone', 'gone'],
  ["select 'grant a to b', $$grant c to d$$, E'\\' grant e to f'; /* grant g to h */ -- grant i to j", ''],
  ["copy a from stdin;\nit's grant a to b\n\\.\ngrant all on a to after", 'after'],
  ['update a set role = admin', ''],
  [
    'create role MADE; create role "Made"; grant all on a to made, "Made", install, allowed, "group"',
    'install allowed group',
  ],
  ['create policy p on a to one; alter user two password null', 'one two'],
  ['alter user mapping for a server b; alter table a alter role type text, alter user type text', ''],
  [
    'select 1 as "grant", a to b; select owner to a; select authorization b; select role c; select grant d',
    '',
  ],
  [
    'create schema s create view v as select a similar to b grant all on v to c granted by d; set role to none; grant all on a to',
    'c d',
  ],
])('finds the roles that must exist before the SQL %j can run', (sql, roles) => {
  expect(of(sql)).toMatchObject({ roles: roles.split(' ').filter(Boolean), owners: [] });
});

it('finds the owners and the database of a dump', () => {
  expect(of('CREATE DATABASE "Shop";\n\\connect "Shop"\nALTER TABLE a OWNER TO shop;')).toEqual({
    roles: ['shop'],
    owners: ['shop'],
    database: 'Shop',
  });
  expect(of('grant connect on database shop to postgres').database).toBe('shop');
  expect(of('create database tests; grant all on database tests to postgres').database).toBeNull();
});

it.each([
  ['lock table a; create temp table t () on commit drop', true],
  ["insert into a values ('vacuum')", true],
  ['create index concurrently on a (x)', false],
  ["alter type mood add value 'ok'", false],
  ['begin; select 1; commit;', false],
  ['\\connect shop', false],
  ['select 1; -- \\connect shop', true],
])('detects whether %j can run in a transaction', (sql, expected) => {
  expect(allowsTransaction(sql)).toBe(expected);
});

it('finds the same roles after any comment or string, and accepts arbitrary text', async () => {
  const piece = fc.constantFrom(
    "'",
    '"',
    '$$',
    '$a$',
    '--',
    '/*',
    '*/',
    '\\',
    ';',
    '\n',
    ' grant ',
    ' to ',
    'x',
    'do ',
  );
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const text = pieces.join('');
      expect(of(text).roles.every((role) => role !== 'public')).toBe(true);
      const hidden = `select '${text.replaceAll("'", "''")}', $hide$ ${text} $hide$; -- ${text.replaceAll('\n', '')}\n`;
      expect(of(`${hidden}grant all on a to ann`).roles).toEqual(['ann']);
    }),
    { seed: 1, numRuns: 500 },
  );
});

it('finds the owners of schemas and sessions, and passes over the built-in databases', () => {
  const owners =
    'create schema s authorization a; set session authorization b; set session authorization default; alter table t owner to c, add x int;';
  const databases = ['postgres', 'template1', 'postgres_postgres'].map(
    (name) => `alter database ${name} reset all;`,
  );
  expect(of(owners + databases.join(''))).toEqual({
    roles: ['a', 'b', 'c'],
    owners: ['a', 'b', 'c'],
    database: 'postgres_postgres',
  });
});
