import { expect, it } from 'vitest';
import { GoMemory } from '../linux/memory.ts';
import { InstancePool, PAGE_BYTES } from './instances.ts';

const sized = (bytes: Iterable<number>) => [[...bytes].length, ...bytes];
const name = (text: string) => sized(Buffer.from(text));
const section = (id: number, ...entries: number[][]) => [id, ...sized([entries.length, ...entries.flat()])];

/** A module that exports its two imports, and a memory of 1 to 1024 pages whose first byte is 7. */
const MODULE = Uint8Array.from([
  ...Buffer.from('\0asm\x01\0\0\0'),
  ...section(1, [0x60, 1, 0x7f, 1, 0x7f]),
  ...section(2, [...name('memory'), ...name('reserve'), 0, 0], [...name('linux'), ...name('call'), 0, 0]),
  ...section(5, [1, 1, 0x80, 8]),
  ...section(7, [...name('reserve'), 0, 0], [...name('run'), 0, 1], [...name('mem'), 2, 0]),
  ...section(11, [0, 0x41, 0, 0x0b, 1, 7]),
]);

it('directs the imports of an instance to its current process', () => {
  const pool = new InstancePool(MODULE);
  const taken = pool.take();
  expect(() => taken.attach({})).toThrow('imports linux.call');
  taken.attach({ linux: { call: (value) => value + 1 } });
  expect(taken.instance.exports.run(1, 0)).toBe(2);
  pool.release(taken, []);
  expect(() => taken.instance.exports.run(1, 0)).toThrow('has ended');
});

it('leaves nothing of a process in the instance that it reuses', () => {
  const pool = new InstancePool(MODULE);
  const used = pool.take();
  const { mem } = used.instance.exports;
  const reserve = Reflect.get(used.instance.exports, 'reserve') as (end: number) => number;
  const view = new GoMemory(mem);
  expect([5, 2, 2000].map((pages) => reserve(pages * PAGE_BYTES))).toEqual([1, 1, 0]);
  expect(view.bytes.length).toBe(PAGE_BYTES + (32 << 20));
  const untouched = { start: 2 * PAGE_BYTES, end: 3 * PAGE_BYTES };
  view.bytes.fill(9, 0, untouched.start).fill(9, untouched.end, 5 * PAGE_BYTES);
  pool.release(used, [untouched]);

  expect({ firstIsReused: pool.take() === used, secondIsReused: pool.take() === used }).toEqual({
    firstIsReused: true,
    secondIsReused: false,
  });
  expect(view.bytes[0]).toBe(7);
  expect(view.slice(0, 6 * PAGE_BYTES).indexOf(9)).toBe(-1);
});
