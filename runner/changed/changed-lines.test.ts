import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { linesOfDiff } from './changed-lines.ts';

const diffOf = (file: string, hunks: { start: number; removed: string[]; added: string[] }[]) =>
  `diff --git ${file} ${file}\nindex 1..2 100644\n--- ${file}\n+++ ${file}\n${hunks
    .map(({ start, removed, added }) => {
      const rows = [...removed.map((text) => `-${text}\n`), ...added.map((text) => `+${text}\n`)];
      return `@@ -1,${removed.length} +${start},${added.length} @@ context\n${rows.join('')}`;
    })
    .join('')}`;

it('finds each added line of code, even one that looks like a part of a diff', async () => {
  const code = fc.constantFrom(
    'a();',
    '++ b',
    '-- c',
    '@@ -1 +9 @@',
    'diff --git x y',
    'd();\r',
    '*e = 1',
    '/* a */ f();',
    ' */ g();',
  );
  const row = fc.oneof(
    code,
    fc.constantFrom('', '  // note', ' * note', '/** note */', '\r').map((text) => ({ text })),
  );
  const hunk = fc.record({ start: fc.integer({ min: 1, max: 999 }), rows: fc.array(row) });
  await fc.assert(
    fc.property(fc.array(fc.array(hunk), { maxLength: 3 }), (files) => {
      const diff = files.map((hunks, at) =>
        diffOf(
          `f ${at}.ts`,
          hunks.map(({ start, rows }) => ({
            start,
            removed: [],
            added: rows.map((each) => (typeof each === 'string' ? each : each.text)),
          })),
        ),
      );
      const expected = files.map((hunks, at) => [
        `f ${at}.ts`,
        hunks.flatMap(({ start, rows }) =>
          rows.flatMap((each, line) => (typeof each === 'string' ? [start + line] : [])),
        ),
      ]);
      expect([...linesOfDiff(diff.join(''))]).toEqual(expected.filter(([, lines]) => lines.length > 0));
    }),
    { seed: 1 },
  );
});

it.each([
  [['a();'], [7]],
  [['// note'], undefined],
])('counts the deletion of %j as the lines %j', (removed, lines) => {
  expect(linesOfDiff(diffOf('a.ts', [{ start: 7, removed, added: [] }])).get('a.ts')).toEqual(lines);
});

it('counts a deleted file', () => {
  const diff = diffOf('a.ts', [{ start: 0, removed: ['a();'], added: [] }]);
  expect([...linesOfDiff(diff.replace('+++ a.ts', '+++ /dev/null'))]).toEqual([['a.ts', [1]]]);
});
