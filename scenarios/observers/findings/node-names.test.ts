import { expect, it } from 'vitest';
import { formatNames, withNodeNames } from './node-names.ts';

it('abbreviates a long list of node names', () => {
  expect(formatNames(['a1', 'a2', 'a3'])).toBe('a1, a2 and a3');
  expect(formatNames(['a8', 'a9', 'a10', 'a11'])).toBe('a8 to a11');
  expect(formatNames(['a1', 'a2', 'a3', 'a5'])).toBe('a1, a2, a3 and 1 more');
  expect(formatNames(['a', 'b', 'c', 'd', 'e'])).toBe('a, b, c and 2 more');
});

it.each([
  ['the join of node 1 is under way', 'the join of ctrl2 is under way'],
  ['id 0 belongs to a member of cluster 1', 'the id of ctrl1 belongs to a member of cluster 1'],
  ['address tls:a:1 belongs to member 7', 'address tls:a:1 belongs to member 7'],
])('names the nodes of a run in "%s"', (text, named) => {
  expect(withNodeNames(text, { nodeCount: 2, name: (node) => `ctrl${node + 1}` })).toBe(named);
});
