import { expect, it } from 'vitest';
import { codeLines } from './code-lines.ts';
import { plainPaint } from './paint.ts';

it('aligns the locations, and moves an action beyond 80 columns to its own line', () => {
  const action = 'x'.repeat(52);
  const code = [
    { at: 0, node: 'a', file: 'a.ts', line: 1, action },
    { at: 0, node: 'bob', file: 'a.ts', line: 10, action },
  ];
  expect(codeLines(code, plainPaint).slice(2)).toEqual([
    `  0:00.000000  a    a.ts:1  ${action}`,
    '  0:00.000000  bob  a.ts:10',
    ' '.repeat(22) + action,
  ]);
});

it('names the function of a line', () => {
  const code = [{ at: 0, node: 'a', file: 'a.ts', line: 1, inFunction: 'vote', action: 'saves' }];
  expect(codeLines(code, plainPaint).at(-1)).toBe('  0:00.000000  a  a.ts:1  vote() saves');
});
