import { expect, it } from 'vitest';
import { checklistLines } from './checklist-lines.ts';
import { plainPaint } from './paint.ts';

const linesOf = (...rows: object[]): string[] =>
  checklistLines({ rows, others: { held: 0, notExercised: 0 } }, plainPaint);
const held = (title: string, figure: string): object => ({ status: 'held', title, figure });

it('aligns titles of up to 40 characters, and keeps each line within 80 columns', () => {
  const [title, text, indent] = ['t'.repeat(40), 'x'.repeat(33), ' '.repeat(46)];
  expect(linesOf(held(title, `${text} y`), held(`${title}1`, text), held(`${title}12`, text))).toEqual([
    `  ✓ ${title}  ${text}`,
    `${indent}y`,
    `  ✓ ${title}1  ${text}`,
    `  ✓ ${title}12`,
    `${indent}${text}`,
  ]);
});

it.each([
  [{ title: 'a', property: 'a' }, '2 runs'],
  [{ title: 'a', property: 'b' }, '2 runs: b'],
  [{ title: 'a', property: 'a', supports: 'single leader' }, '2 runs; supports "single leader"'],
])('sums up the violations of the row %j', (row, text) => {
  const violations = [{ property: row.property, runs: 2 }];
  expect(linesOf({ ...row, status: 'violated', violations })).toEqual([`  ✗ a  violated in ${text}`]);
});
