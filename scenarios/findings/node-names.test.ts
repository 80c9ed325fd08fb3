import { expect, it } from 'vitest';
import { formatNames } from './node-names.ts';

it('abbreviates a long list of node names', () => {
  expect(formatNames(['a1', 'a2', 'a3'])).toBe('a1, a2 and a3');
  expect(formatNames(['a8', 'a9', 'a10', 'a11'])).toBe('a8 to a11');
  expect(formatNames(['a1', 'a2', 'a3', 'a5'])).toBe('a1, a2, a3 and 1 more');
  expect(formatNames(['a', 'b', 'c', 'd', 'e'])).toBe('a, b, c and 2 more');
});
