import { expect, it } from 'vitest';
import { statementsIn } from './statements-in.ts';

it('finds the statements of a dump, each with its line', () => {
  const dump = [
    '/*M!999999\\- enable the sandbox mode */',
    "-- Ann's dump; complete",
    '/*!40101 SET NAMES utf8mb4 */;',
    "insert into `a;b` values ('x\\';', 1--1); # two; one",
    'DELIMITER ;;',
    'create procedure p()',
    'begin select 1; end ;;',
    'delimiter ;',
    '/* last; */ select 2',
  ];
  expect(statementsIn(dump.join('\n'))).toEqual([
    { text: '/*!40101 SET NAMES utf8mb4 */', line: 3 },
    { text: "insert into `a;b` values ('x\\';', 1--1)", line: 4 },
    { text: 'create procedure p()\nbegin select 1; end ', line: 6 },
    { text: 'select 2', line: 9 },
  ]);
});

it.each([
  ['select "a;\\";", \'b;c\';; --', ['select "a;\\";", \'b;c\'']],
  ['/*!999999\\- x */ /*M!1 a */;', ['/*M!1 a */']],
  ['delimiter $$\nbegin a; end$$ select 1$$', ['begin a; end', 'select 1']],
  ['delimiter //\nselect t.*///*!1 a*///b', ['select t.*', '/*!1 a*/', 'b']],
  ['select delimiter x; delimiter  // ignored\na//b', ['select delimiter x', 'a', 'b']],
])('splits %j', (sql, texts) => {
  expect(statementsIn(sql).map(({ text }) => text)).toEqual(texts);
});
