import { expect, it } from 'vitest';
import { formatList } from './enumeration.ts';

it('joins items with commas, and the last two with "and"', () => {
  expect(formatList([])).toBe('');
  expect(formatList(['ctrl1'])).toBe('ctrl1');
  expect(formatList(['ctrl1', 'ctrl2'])).toBe('ctrl1 and ctrl2');
  expect(formatList(['ctrl1', 'ctrl2', 'ctrl3'])).toBe('ctrl1, ctrl2 and ctrl3');
});
