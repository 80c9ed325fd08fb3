import * as fc from 'fast-check';
import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { DigestCache, DigestMap } from './digest.ts';

it('gives equal values one digest, and different values different ones, in both of its words', async () => {
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom(0, 1, 1.5, 2 ** 32, 1n, '', '1', 'ab', 'ba', true, false, null, undefined),
      fc.nat(2).map((time) => new Date(time)),
      fc.array(tie('value'), { maxLength: 2 }),
      fc.array(tie('value'), { maxLength: 2 }).map((items) => new Set(items)),
      fc.array(fc.tuple(fc.nat(1), tie('value')), { maxLength: 2 }).map((pairs) => new Map(pairs)),
      fc.dictionary(fc.constantFrom('a', 'b'), tie('value'), { noNullPrototype: true }),
    ),
  }));
  const cache = new DigestCache();
  const rows = (await fc.sample(value, { seed: 1, numRuns: 1000 })).map((each, index) => {
    const digest = cache.of(each);
    cache.commit(index % 2 === 0);
    return { ...digest, text: inspect(structuredClone(each), { depth: null }) };
  });
  const distinct = (...keys: ('low' | 'high' | 'text')[]) =>
    new Set(rows.map((row) => keys.map((key) => row[key]).join())).size;

  for (const keys of [['low'], ['high'], ['text', 'low', 'high']])
    expect(distinct(...keys)).toBe(distinct('text'));
});

it('makes a value immutable only when it keeps its digest', () => {
  const cache = new DigestCache();
  const [discarded, kept] = [{ list: [] }, { list: [], set: new Set(), bytes: new Uint8Array(1) }];
  cache.of(discarded);
  expect(cache.commit(false)).toBe(0);
  cache.of(kept);
  expect(cache.commit(true)).toBeGreaterThan(0);

  expect([discarded, kept, kept.list].map((each) => Object.isFrozen(each))).toEqual([false, true, true]);
  expect(() => kept.set.add(1)).toThrow(TypeError);
});

it('refuses a value whose content it cannot see', () => {
  class Counter {
    name = 'counter';
    #count = 0;
    next() {
      return (this.#count += 1);
    }
  }
  const cycle = [];
  cycle.push(cycle);
  const closures = [1, 2].map((n) => () => n);

  expect(() => new DigestCache().of(cycle)).toThrow('contains a cycle');
  expect(() => new DigestCache().of(new Counter())).toThrow('contains a Counter');
  expect(() => new DigestCache().of(new WeakMap())).toThrow('contains a WeakMap');
  expect(() => new DigestCache().of(closures)).toThrow('contains a closure');
  expect(() => new DigestCache().of([closures[0], closures[0]])).not.toThrow();
});

it('finds a value by both words of its digest', () => {
  const map = new DigestMap();
  const values = [0, 1, 2, 3].map((n) => map.add({ low: n & 1, high: n >> 1, next: null }));
  for (const value of values) expect(map.get(value.low, value.high)).toBe(value);
  expect(map.get(0, 2)).toBeNull();
});
