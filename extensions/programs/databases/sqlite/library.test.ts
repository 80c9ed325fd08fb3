import { expect, it } from 'vitest';
import { Library } from './library.ts';

it('allocates zeros, and grows its memory only as far as needed', () => {
  const library = new Library();
  library.withText('x'.repeat(99), () => undefined);
  const small = library.allocate(100);
  expect(library.bytes.subarray(small, small + 100)).toEqual(Buffer.alloc(100));
  const last = library.allocate(1e7) + 1e7 - 4;
  library.writeInt(last, 7);
  expect(library.bytes[last]).toBe(7);
  expect(library.bytes.length - last).toBeLessThan(2 ** 17);
  expect(() => library.allocate(2 ** 31)).toThrow('out of memory');
});

it('has pointers for functions whose names need one byte or two for their length', () => {
  const table = (value: unknown) =>
    Object.fromEntries([127, 128].map((length) => ['f'.repeat(length), value]));
  const [first, second] = new Library().pointersTo(table(Number), table('d:d')).values();
  expect(second).toBe(first + 1);
});
