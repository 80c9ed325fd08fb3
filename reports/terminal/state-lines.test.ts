import { expect, it } from 'vitest';
import { plainPaint } from './paint.ts';
import { stateLines } from './state-lines.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';

it('puts as many fields on a line as fit', () => {
  const long = 'x'.repeat(SUMMARY_WIDTH - 'a: 1; b: '.length);
  const lines = stateLines([{ node: '', fields: { a: '1', b: long, c: '12', d: long } }], plainPaint);
  expect(lines.slice(2).map((line) => line.trim())).toEqual([`a: 1; b: ${long}`, 'c: 12', `d: ${long}`]);
  expect(stateLines([], plainPaint)).toEqual([]);
});
