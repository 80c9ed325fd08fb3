import { checkPrimeSync } from 'node:crypto';
import type { Stream } from '../../../sim/index.ts';

/** The number that bytes stand for, the highest first. */
export function numberIn(bytes: Uint8Array): bigint {
  return BigInt(`0x0${Buffer.from(bytes).toString('hex')}`);
}

/** The same back, in so many bytes. */
export function bytesFor(value: bigint, size: number): Buffer {
  return Buffer.from(value.toString(16).padStart(2 * size, '0'), 'hex');
}

/** How many bits a number has. */
export function bitsOf(value: bigint): number {
  return value.toString(2).length;
}

/** `base ** exponent % modulus`. */
export function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n;
  let square = base % modulus;
  for (let left = exponent; left > 0n; left >>= 1n) {
    if ((left & 1n) === 1n) result = (result * square) % modulus;
    square = (square * square) % modulus;
  }
  return result;
}

/** What gives 1 when it is multiplied by `value`, without multiples of `modulus`. */
export function inverse(value: bigint, modulus: bigint): bigint {
  let [a, b] = [((value % modulus) + modulus) % modulus, modulus];
  let [x, y] = [1n, 0n];
  while (a > 1n && b !== 0n) {
    const quotient = a / b;
    [a, b] = [b, a % b];
    [x, y] = [y, x - quotient * y];
  }
  return ((x % modulus) + modulus) % modulus;
}

/** A random number with at most so many bits. */
export function randomNumber(random: Stream, bits: number): bigint {
  const bytes = Buffer.alloc(Math.ceil(bits / 8));
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = random.int(0, 255);
  return numberIn(bytes) >> BigInt(8 * bytes.length - bits);
}

/** A random number from 1 up to, and without, a limit. */
export function randomBelow(random: Stream, limit: bigint): bigint {
  for (;;) {
    const found = randomNumber(random, bitsOf(limit));
    if (found > 0n && found < limit) return found;
  }
}

const MAX_SMALL = 2000;

/** Most numbers have one of these as a factor, which is found soon. */
const SMALL_PRIMES = Array.from({ length: MAX_SMALL }, (_, at) => at).filter((each) => {
  for (let factor = 2; factor * factor <= each; factor += 1) if (each % factor === 0) return false;
  return each > 2;
});
/** Smaller numbers may be such a prime themselves. */
const MIN_BITS = 12;
/** So far from a random number is looked for a prime. */
const WINDOW = 2 ** 13;

/** What is asked of a prime. */
export interface Wanted {
  /** `safe`: one less is twice a prime. */
  readonly kind?: 'any' | 'safe';
  /** The prime is a multiple of it, and the rest. */
  readonly factor?: bigint;
  /** Absent: 1. With one, only the first bit is sure to be 1. */
  readonly rest?: bigint;
  readonly isWanted?: (prime: bigint) => boolean;
}

/** A random prime with so many bits, of which the first two are 1: two such primes have a product of twice the length. */
export function randomPrime(random: Stream, bits: number, wanted: Wanted = {}): bigint {
  const { kind = 'any', factor = 2n, rest: offset, isWanted = () => true } = wanted;
  const first = bits > 2 && offset === undefined ? 3n << BigInt(bits - 2) : 1n << BigInt(bits - 1);
  const isPrime = (value: bigint): boolean =>
    (kind === 'any' || checkPrimeSync(value >> 1n)) && checkPrimeSync(value);
  const small = bits < MIN_BITS ? [] : SMALL_PRIMES;
  const steps = small.map((prime) => Number(factor % BigInt(prime)));
  for (;;) {
    const any = randomNumber(random, bits) | first;
    const from = any - (any % factor) + (offset ?? 1n);
    const rests = small.map((prime) => Number(from % BigInt(prime)));
    const hasFactor = (count: number): boolean =>
      rests.some((rest, at) => {
        const left = (rest + count * (steps[at] ?? 0)) % (small[at] ?? 1);
        return left === 0 || (kind === 'safe' && left === 1);
      });
    for (let count = 0; count < WINDOW; count += 1) {
      if (hasFactor(count)) continue;
      const found = from + BigInt(count) * factor;
      if (bitsOf(found) > bits) break;
      if (bitsOf(found) === bits && isWanted(found) && isPrime(found)) return found;
    }
  }
}
