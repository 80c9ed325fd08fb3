import { expect, it } from 'vitest';
import { statementTokens } from './sql-tokens.ts';

it.each([
  ['SELECT Äb$1, "A""b";; end', ['select Äb$1 , A"b', 'end']],
  ["a -- b;\n /* c; */ d 'e'';f' E'g\\';h' i /* j", ['a d i']],
  ['\\connect db;\na', ['a']],
  ['a /* b /* c; */ d; */ e', ['a e']],
  ['do $body$ a; b $body$; c $$ d $$ e', ['a', 'b', 'do', 'c e']],
  ["a E'bc\\d' e 'f", ['a e']],
  ['a "b""cd" /* ef */ E\'g', ['a b"cd']],
  ['create f as $$ g', ['g', 'create f as']],
  ['copy a from stdin;\nb;\n\\.\nc', ['copy a from stdin', 'c']],
  [
    'copy a to b; select stdin; c; copy d from stdin;\ne',
    ['copy a to b', 'select stdin', 'c', 'copy d from stdin'],
  ],
])('splits %j into statements', (sql, statements) => {
  expect(statementTokens(sql).map((tokens) => tokens.map(({ text }) => text).join(' '))).toEqual(statements);
});
