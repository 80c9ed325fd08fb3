import { expect, it } from 'vitest';
import { eachTried } from './shrink-search.ts';
import { Shrinker } from './shrinker.ts';

const shrinker = () =>
  new Shrinker(
    { candidate: 9, failure: '' },
    eachTried(({ candidate }) => (candidate === 9 ? [9, 1, 1, 5] : [2, 1, 3, 2, 4, 3])),
    String,
  );

it('predicts the remaining candidates, without repetitions', () => {
  const search = shrinker();
  expect([...search.upcoming()]).toEqual([1, 5]);
  search.tell(null);
  search.tell('fails');
  expect(search.best).toEqual({ candidate: 5, failure: 'fails' });
  expect([...search.upcoming()]).toEqual([2, 4, 3]);
  for (const candidate of search.upcoming()) {
    expect(search.next).toBe(candidate);
    search.tell(null);
  }
  expect(search.next).toBeNull();
  expect(search.attempts).toBe(5);
  expect(() => search.tell(null)).toThrow('nothing to try');
});
