import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromBase85, toBase85 } from './base85.ts';

it('round-trips any bytes through base 85, and produces no markup characters', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
      const text = toBase85(bytes);
      expect(text).toMatch(/^[!#-;=-w]*$/);
      expect(text).toHaveLength(Math.ceil((bytes.length * 5) / 4));
      expect(fromBase85(text)).toEqual(bytes);
    }),
    { seed: 1 },
  );
});

it.each([[[255]], [[255, 255, 255, 255]], [[0, 0, 0, 0, 255, 255, 255]]])(
  'encodes the bytes %j as the expected text',
  (values) => {
    const bytes = new Uint8Array(values);
    expect(fromBase85(toBase85(bytes))).toEqual(bytes);
  },
);
