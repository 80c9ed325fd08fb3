import { expect, it } from 'vitest';
import { ByteReader, signed } from './byte-reader.ts';
import { ByteWriter, unsigned } from './byte-writer.ts';

it('reads back signed numbers around each power of two, and notices missing bytes', () => {
  const numbers = Array.from({ length: 52 }, (_, n) => [2 ** n - 1, 2 ** n, -(2 ** n)]).flat();
  const writer = new ByteWriter();
  for (const value of numbers) writer.number(unsigned(value));
  const read = (end?: number): number[] => {
    const reader = new ByteReader(writer.finish().subarray(0, end));
    return numbers.map(() => signed(reader.number()));
  };
  expect(read()).toEqual(numbers);
  for (const end of [3, -1]) expect(() => read(end)).toThrow('truncated');
});
