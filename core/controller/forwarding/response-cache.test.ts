import { expect, it } from 'vitest';
import { EMPTY_RESPONSE_CACHE, mayBeEvicted, withCachedResponse } from './response-cache.ts';

const request = (count: number, start = 7, from = 1) => ({ from, forwardId: start + count * 2 ** 40 });

/** Returns a cache of term 3 with room for two responses, after these requests. */
const cacheAfter = (...counts: number[]) =>
  counts.reduce(
    (cache, count) =>
      withCachedResponse(cache, { term: 3, maxItems: 2 }, { ...request(count), response: count }),
    EMPTY_RESPONSE_CACHE,
  );

it.each([
  ['the evicted request', request(5), true],
  ['an earlier request', request(4), true],
  ['a later request', request(8), false],
  ['a request of another start', request(5, 9), false],
  ['a request of another node', request(5, 7, 2), false],
])('a full cache takes %s for a duplicate: %j', (_, each, expected) => {
  expect(mayBeEvicted(cacheAfter(5, 6, 7), 3, each)).toBe(expected);
});

it('remembers the latest evicted request if responses come out of order', () => {
  expect(cacheAfter(6, 5, 7, 8).evicted).toEqual([request(6)]);
});

it('accepts a request whose number has wrapped around', () => {
  expect(mayBeEvicted(cacheAfter(8189, 8190, 8191), 3, request(0))).toBe(false);
});

it('forgets what it has evicted in an earlier term', () => {
  expect(mayBeEvicted(cacheAfter(5, 6, 7), 4, request(5))).toBe(false);
});
