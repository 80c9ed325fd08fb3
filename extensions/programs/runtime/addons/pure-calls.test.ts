import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { cacheKeyOf, cacheResult, cachedResult, withCache } from './pure-calls.ts';

it('computes a result once, and gives each caller a copy', () => {
  const compute = vi.fn((password: string) => Buffer.from(password));
  const hash = withCache('test', compute);
  (hash('abc', { cost: 1, salt: Buffer.of(1) }) as Buffer).fill(0);
  (hash('abc', { salt: Buffer.of(1), cost: 1 }) as Buffer).fill(0);
  expect(String(hash('abc', { cost: 1, salt: Buffer.of(1) }))).toBe('abc');
  expect(compute).toHaveBeenCalledTimes(1);
  hash('abc', { cost: 1, salt: Buffer.of(2) });
  expect(compute).toHaveBeenCalledTimes(2);
});

it('does not cache calls whose arguments are not plain data', () => {
  for (const argument of [new Map(), new Uint16Array(1), new ArrayBuffer(1), () => 1, { a: { b: { c: 1 } } }])
    expect(cacheKeyOf('test', [argument])).toBeNull();
});

it('gives different arguments different keys', async () => {
  const value = fc.constantFrom<unknown>(
    '1',
    1,
    '',
    '1,"1":1',
    null,
    undefined,
    'null',
    Uint8Array.of(1),
    '<01>',
    [1],
    { 0: 1 },
  );
  const args = fc.array(value, { maxLength: 2 });
  await fc.assert(
    fc.property(args, args, (one, other) => {
      expect(cacheKeyOf('test', one) === cacheKeyOf('test', other)).toBe(isDeepStrictEqual(one, other));
    }),
    { seed: 1, numRuns: 500 },
  );
});

it('accepts each kind of plain data as an argument, but no nested object', () => {
  expect(cacheKeyOf('test', [true, null, undefined, [1], Object.create(null)])).not.toBeNull();
  expect(cacheKeyOf('test', [{ a: {} }])).toBeNull();
});

it('keeps only booleans and results of up to 1 kB, and only the last 10,000', () => {
  const kept = [false, 'a'.repeat(1024), 'a'.repeat(1025), [1], 1].map((result, at) => {
    cacheResult(`kind ${at}`, result);
    return cachedResult(`kind ${at}`) === result;
  });
  expect(kept).toEqual([true, true, false, false, false]);
  for (let at = 0; at <= 10_000; at += 1) cacheResult(`entry ${at}`, true);
  cacheResult(null, true);
  expect(['entry 0', 'entry 1'].map(cachedResult)).toEqual([undefined, true]);
});
