import { expect, it } from 'vitest';
import { enumerated } from './enumeration.ts';

it('puts a comma between all but the last two', () => {
  expect(enumerated([])).toBe('');
  expect(enumerated(['ctrl1'])).toBe('ctrl1');
  expect(enumerated(['ctrl1', 'ctrl2'])).toBe('ctrl1 and ctrl2');
  expect(enumerated(['ctrl1', 'ctrl2', 'ctrl3'])).toBe('ctrl1, ctrl2 and ctrl3');
});
