import { expect, it } from 'vitest';
import { isLinkOf } from './fault-effect.ts';

it('matches a node at either end of a link, and a link in its own direction', () => {
  const link = { from: 'a', to: 'b' };
  expect(
    ['a', 'b', 'c', link, { ...link, to: 'c' }, { ...link, from: 'c' }].filter((target) =>
      isLinkOf(target, link),
    ),
  ).toEqual(['a', 'b', link]);
});
