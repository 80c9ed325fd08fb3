import { missing } from '../../../primitives/values/missing.ts';

/**
 * Several bit sets in one array of 32-bit words. The functions' parameter `start` is the index of a set's
 * first word. The array has a word for every bit that is read or written.
 */
export type BitSets = Int32Array;

/** Whether a bit is set. */
export function hasBit(sets: BitSets, start: number, bit: number): boolean {
  return ((sets[start + (bit >>> 5)] ?? missing('word')) & (1 << (bit & 31))) !== 0;
}

/** Sets a bit. */
export function setBit(sets: BitSets, start: number, bit: number): void {
  const word = start + (bit >>> 5);
  sets[word] = (sets[word] ?? missing('word')) | (1 << (bit & 31));
}

/** Clears a bit. */
export function clearBit(sets: BitSets, start: number, bit: number): void {
  const word = start + (bit >>> 5);
  sets[word] = (sets[word] ?? missing('word')) & ~(1 << (bit & 31));
}

/** Returns the index of the lowest set bit of a nonzero word. */
export function lowestBit(word: number): number {
  return 31 - Math.clz32(word & -word);
}
