import { expect, it } from 'vitest';
import { beginsTransaction, endsTransaction, resultsIn, statementsIn } from './statements.ts';
import { messages } from './testing/wire-messages.ts';

/** Encodes the values of a Bind or DataRow message. */
const values = (...all: (string | null)[]) =>
  `\0${String.fromCodePoint(all.length)}${all.map((each) => (each === null ? '\xff\xff\xff\xff' : `\0\0\0${String.fromCodePoint(each.length)}${each}`)).join('')}`;

it('fills the parameters of a statement in as literals', () => {
  // Two format codes come before the values, and two after them.
  const formats = '\0\x02\0\0\0\x01';
  const bind = `B\0name\0${formats}${values(null, '-12', "1'2", '\0\x01')}${formats}`;
  expect(
    statementsIn(messages(bind, 'Pname\0 select $2, $1, $10 \0', 'Dname\0other', bind, 'Q begin \0')),
  ).toEqual(["execute name (null, -12, '1''2', …)", 'select -12, null, $10', 'begin']);
});

it('describes each result by itself, even if a row is truncated', () => {
  const rows = [values('1', ''), values('2', '3').slice(0, -2), '\0'].map((row) => `D${row}`);
  expect(resultsIn(messages(...rows, 'CSELECT 3\0', 'CSELECT 0\0'))).toEqual([
    "3 rows: 1, ''; 2; ",
    'no rows',
  ]);
});

it('recognizes the bounds of a transaction only at the start of a statement', () => {
  expect(beginsTransaction('start  transaction')).toBe(true);
  expect(endsTransaction('select case when a then 1 end')).toBe(false);
  expect(endsTransaction('rollback work to a')).toBe(false);
});
