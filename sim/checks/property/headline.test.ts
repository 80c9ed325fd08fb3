import { expect, it } from 'vitest';
import { selectProperties, withHeadlines } from './headline.ts';

it('gives the selected properties the titles of the unselected headlines', () => {
  const plain = ['a', 'b', 'c'].map((id) => ({
    id,
    sentence: '',
    requirements: [],
    kind: 'always' as const,
  }));
  const all = withHeadlines(plain, [{ title: 'safe', property: 'a', related: ['b'] }]);
  expect(all[2]).toBe(plain[2]);
  expect(selectProperties(all, ['a'])).toEqual([{ ...all[0], uncheckedHeadlines: { b: 'safe' } }]);
  expect(selectProperties(all, ['a', 'b'])).toEqual(all.slice(0, 2));
});
