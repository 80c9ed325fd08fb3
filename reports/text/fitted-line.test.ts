import { expect, it } from 'vitest';
import { fitLine } from './fitted-line.ts';

it.each([
  [16, 'one, main, three'],
  [15, 'main, three'],
  [10, 'main, 3'],
  [6, 'main'],
  [1, 'main'],
])('shortens or omits the least important parts for %i columns', (width, line) => {
  const parts = [
    { text: 'one', rank: 2 },
    { text: '', rank: 0 },
    { text: 'main', rank: 1 },
    { text: 'three', short: '3', rank: 2 },
  ];
  expect(fitLine(parts, width)).toBe(line);
});
