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
  ['a', '2 runs'],
  ['b', '2 runs: b'],
  ['bcd', '6 runs: b and 2 more'],
])('sums up the violations of the properties %s', (ids, text) => {
  const violations = [...ids].map((property) => ({ property, runs: 2 }));
  expect(linesOf({ status: 'violated', title: 'a', violations })).toEqual([`  ✗ a  violated in ${text}`]);
});
