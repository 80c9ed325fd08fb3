import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fromExactJson, toExactJson } from './exact-json.ts';

describe('exact JSON', () => {
  it('distinguishes undefined array elements from null', () => {
    const byNode = [undefined, null, { at: [undefined, 1, undefined] }, undefined];
    const read = fromExactJson(toExactJson({ byNode, words: ['a'] }));
    expect(read).toStrictEqual({ byNode, words: ['a'] });
  });

  it('encodes a long, sparse array compactly', () => {
    const byNode = new Array<unknown>(4000).fill(undefined);
    byNode[3999] = true;
    expect(toExactJson(byNode).length).toBeLessThan(50);
    expect(fromExactJson(toExactJson(byNode))).toStrictEqual(byNode);
  });

  it('keeps a key named __proto__ as data', () => {
    const read = fromExactJson('{"__proto__":{"$length":1,"$items":[]}}');
    expect(Object.entries(read)).toStrictEqual([['__proto__', [undefined]]]);
  });

  it('reads back any data, also with the fields of a sparse array', async () => {
    const key = fc.constantFrom('$length', '$items', '__proto__', 'a');
    const { data } = fc.letrec((tie) => ({
      data: fc.oneof(
        { maxDepth: 4 },
        fc.constantFrom(-1, 0, 2, 1e9, null, -2, 1n, -(10n ** 30n), '"$length":'),
        fc.array(fc.option(tie('data'), { nil: undefined }), { maxLength: 3 }),
        fc.array(fc.tuple(key, tie('data')), { maxLength: 4 }).map((fields) => Object.fromEntries(fields)),
      ),
    }));
    await fc.assert(
      fc.property(data, (value) => {
        expect(fromExactJson(toExactJson(value))).toStrictEqual(value);
      }),
      { seed: 1, numRuns: 500 },
    );
  });

  it('rejects a BigInt without its digits', () => {
    expect(() => fromExactJson('{"$length":-2,"$items":[]}')).toThrow(SyntaxError);
  });

  it('rejects a sparse array with an impossible length', () => {
    expect(() => fromExactJson('{"$length":1e9,"$items":[]}')).toThrow(SyntaxError);
    expect(() => fromExactJson('{"$length":1,"$items":[[1,2]]}')).toThrow(SyntaxError);
  });
});

it('a very long array with an undefined element is read back, with null in its place', () => {
  const zeros = Array.from({ length: 2 ** 16 }, () => 0);
  expect(fromExactJson(toExactJson([undefined, ...zeros]))).toEqual([null, ...zeros]);
});
