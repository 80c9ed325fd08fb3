import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fromPortable, toPortable } from './portable-json.ts';
import type { Json } from './portable-json.ts';

function throughText(value: unknown): unknown {
  return fromPortable(JSON.parse(JSON.stringify(toPortable(value))) as Json);
}

describe('portable JSON', () => {
  it('round-trips every value, including those that JSON cannot represent', async () => {
    await fc.assert(
      fc.property(
        fc.anything({
          withBigInt: true,
          withMap: true,
          withSet: true,
          withTypedArray: false,
          key: fc.string(),
        }),
        (value) => {
          expect(throughText(value)).toStrictEqual(value);
        },
      ),
      { numRuns: 500, seed: 1 },
    );
  });

  it.each([NaN, Infinity, -Infinity, -0, 0, undefined, null, 2n ** 80n])(
    'encodes and decodes the value %s without change',
    (value) => {
      expect(throughText(value)).toBe(value);
      expect(throughText([{ in: value }])).toStrictEqual([{ in: value }]);
    },
  );

  it('distinguishes an encoded value from an ordinary object that looks like its encoding', () => {
    const likeness = { $: 'NaN' };
    expect(throughText(likeness)).toEqual(likeness);
    expect(throughText({ $$: { $of: 1 }, ['__proto__']: 1 })).toEqual({ $$: { $of: 1 }, ['__proto__']: 1 });
  });

  it('keeps typed arrays, fills the holes of lists, and honours toJSON', () => {
    expect(throughText(new Float64Array([1, -0, NaN]))).toStrictEqual(new Float64Array([1, -0, NaN]));
    expect(throughText(new Uint8Array([1, 255]))).toStrictEqual(new Uint8Array([1, 255]));
    const holes: unknown[] = [1];
    holes[2] = 3;
    expect(throughText(holes)).toStrictEqual([1, undefined, 3]);
    expect(throughText({ at: { toJSON: () => 'told' } })).toEqual({ at: 'told' });
  });

  it('gives equal texts for equal values, whatever the order of their fields', async () => {
    await fc.assert(
      fc.property(fc.dictionary(fc.string(), fc.jsonValue()), (record) => {
        const turned = Object.fromEntries(Object.entries(record).reverse());
        expect(JSON.stringify(toPortable(turned))).toBe(JSON.stringify(toPortable(record)));
      }),
      { seed: 1 },
    );
  });

  it('rejects cycles and unknown markers', () => {
    const loop: { self?: unknown } = {};
    loop.self = loop;
    expect(() => toPortable(loop)).toThrow('refers to itself');
    expect(() => fromPortable({ $: 'Date' })).toThrow('"$": "Date" is not a known marker');
    expect(() => fromPortable({ $: 'Map', of: 5 })).toThrow('a list was expected');
  });

  it('rejects excessive nesting when decoding', () => {
    const nested = JSON.parse(`${'['.repeat(5_000)}${']'.repeat(5_000)}`) as Json;
    expect(() => fromPortable(nested)).toThrow('nested too deeply');
  });
});

it.each([1, 'x1', '1x'])('rejects a bigint with the digits %j', (of) => {
  expect(() => fromPortable({ $: 'bigint', of })).toThrow('not a known marker');
});

it('encodes 500 levels, and a field that is named toJSON', () => {
  const nested = (depth: number): unknown => (depth === 0 ? 0 : { toJSON: nested(depth - 1) });
  expect(JSON.stringify(toPortable(nested(500)))).toBe(JSON.stringify(nested(500)));
  expect(() => toPortable(nested(501))).toThrow('too deeply');
});
