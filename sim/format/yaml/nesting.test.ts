import { expect, it } from 'vitest';
import { tooDeepAt } from './nesting.ts';

const FULL = '[{'.repeat(20);

it.each([
  [FULL, -1],
  [`${FULL}[`, 40],
  [`${FULL}x\n{`, 42],
  [`${FULL}}][[`, -1],
  [`]${FULL}[`, 41],
  [` # ${FULL}[`, -1],
  [`a#${FULL}[`, 42],
  [`\n#\n${FULL}[`, 43],
  [`a\n${'-?: '.repeat(20)}x`, -1],
  [`a\n${'-?: '.repeat(20)} x`, 82],
  [' '.repeat(80), -1],
  [`a${' '.repeat(90)}`, -1],
])('allows 40 open brackets and an indentation of 80 (%#)', (text, offset) => {
  expect(tooDeepAt(text)).toBe(offset);
});
