import { expect, it } from 'vitest';
import type { ChainStep } from '../failure/chain-steps.ts';
import { chainLines } from './chain-lines.ts';
import { plainPaint } from './paint.ts';

it('keeps a part of every phrase of a step when it is shortened to two lines', () => {
  const asked = `receives select count(*) from loans where ${'member = 1 and '.repeat(9)}true from library`;
  const told = 'transaction 8 reads loans: 1 row: 1';
  const chain = Array.from({ length: 9 }, (_, n): ChainStep => {
    return { n, at: n * 1000, node: 'db', words: `${asked}; ${told}` };
  });
  const lines = chainLines(chain, plainPaint, 16).join('\n');
  expect(lines.replace(/\s+/g, ' ').split(told)).toHaveLength(8);
  expect(lines).not.toContain('true from library');
});

it('highlights the fault that begins a chain, and keeps its first effect when it omits steps', () => {
  const chain = Array.from({ length: 9 }, (_, n): ChainStep => ({
    n,
    at: n * 1000,
    node: n === 0 ? null : 'db',
    words: `event ${n}`,
  }));
  const text = chainLines(chain, { ...plainPaint, yellow: (name) => `<${name}>` }, 4).join('\n');
  expect(text.match(/<.*>|event \d|\d more/g)).toEqual([
    '<fault>',
    'event 0',
    'event 1',
    '6 more',
    'event 8',
  ]);
});
