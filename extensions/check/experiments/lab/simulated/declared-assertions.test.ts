import { expect, it } from 'vitest';
import { assertionsIn } from './declared-assertions.ts';

const IMPORT = "import { always } from 'lockstep/assert';";

it.each([
  ['a literal', `${IMPORT} always('it is paid', paid);`, 'it is paid'],
  ['an escape', String.raw`${IMPORT} always('it\'s paid', paid);`, "it's paid"],
  ['a template', `${IMPORT} always(\n\`order \${id} is paid\`,\n paid);`, 'order 7 is paid'],
  ['a variable', `${IMPORT} always(rule, paid);`, 'anything'],
  ['another name', "import { always as check } from 'lockstep/assert'; check('paid', paid);", 'paid'],
  ['compiled code', 'const a = require("lockstep/assert"); (0, a.always)("paid", paid);', 'paid'],
])('finds an assertion with %s', (_name, source, description) => {
  expect(assertionsIn(source).map(({ pattern }) => pattern.test(description))).toEqual([true]);
});

it.each([
  ['a comment', `${IMPORT} // always('paid', paid);\n /* always('sent', sent); */`],
  ['a string', `${IMPORT} log("always('paid', paid)");`],
  ['a call that must not be reached', `${IMPORT} always('the status is known', false);`],
  ["another module's function", "import { always } from 'ramda'; always('paid', paid);"],
])('finds no assertion in %s', (_name, source) => {
  expect(assertionsIn(source)).toEqual([]);
});
