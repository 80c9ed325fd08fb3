import { checkPrimeSync } from 'node:crypto';
import type { Stream } from '../../../../sim/index.ts';

/** Decodes a big-endian unsigned integer. */
export function bytesToBigInt(bytes: Uint8Array): bigint {
  return BigInt(`0x0${Buffer.from(bytes).toString('hex')}`);
}

/** Encodes a big-endian unsigned integer in `size` bytes. */
export function bigIntToBytes(value: bigint, size: number): Buffer {
  return Buffer.from(value.toString(16).padStart(2 * size, '0'), 'hex');
}

/** The bit length of a number. */
export function bitLength(value: bigint): number {
  return value.toString(2).length;
}

/** Computes `base ** exponent % modulus` by repeated squaring. */
export function modPow(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n;
  let square = base % modulus;
  for (let left = exponent; left > 0n; left >>= 1n) {
    if ((left & 1n) === 1n) result = (result * square) % modulus;
    square = (square * square) % modulus;
  }
  return result;
}

/** The modular multiplicative inverse. */
export function modInverse(value: bigint, modulus: bigint): bigint {
  let [a, b] = [((value % modulus) + modulus) % modulus, modulus];
  let [x, y] = [1n, 0n];
  while (a > 1n && b !== 0n) {
    const quotient = a / b;
    [a, b] = [b, a % b];
    [x, y] = [y, x - quotient * y];
  }
  return ((x % modulus) + modulus) % modulus;
}

/** A random number of at most `bits` bits. */
export function randomNumber(random: Stream, bits: number): bigint {
  const bytes = Buffer.alloc(Math.ceil(bits / 8));
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = random.int(0, 255);
  return bytesToBigInt(bytes) >> BigInt(8 * bytes.length - bits);
}

/** A random number in `[1, limit)`. */
export function randomBelow(random: Stream, limit: bigint): bigint {
  for (;;) {
    const found = randomNumber(random, bitLength(limit));
    if (found > 0n && found < limit) return found;
  }
}

const MAX_SMALL = 2000;

/** Small primes for trial division, which quickly rejects most candidates. */
const SMALL_PRIMES = Array.from({ length: MAX_SMALL }, (_, at) => at).filter((each) => {
  for (let factor = 2; factor * factor <= each; factor += 1) if (each % factor === 0) return false;
  return each > 2;
});
/**
 * The smallest candidate length, in bits, for which trial division is used. A shorter candidate may itself be
 * one of the small primes.
 */
const MIN_BITS = 12;
/** The number of prime candidates that are tried from each random starting point. */
const WINDOW = 2 ** 13;

/** Constraints on a generated prime. */
export interface PrimeConstraints {
  /** The kind of prime. For a `safe` prime, `(prime - 1) / 2` is prime too. */
  readonly kind?: 'any' | 'safe';
  /** The modulus of the constraint `prime % factor === rest`. Default: 2. */
  readonly factor?: bigint;
  /**
   * The required remainder of `prime % factor`. Default: 1. If it is given, only the prime's top bit is
   * guaranteed to be set.
   */
  readonly rest?: bigint;
  readonly isWanted?: (prime: bigint) => boolean;
}

/** A random prime of `bits` bits with the top two set, so that the product of two has twice the length. */
export function randomPrime(random: Stream, bits: number, constraints: PrimeConstraints = {}): bigint {
  const { kind = 'any', factor = 2n, rest: offset, isWanted = () => true } = constraints;
  const first = bits > 2 && offset === undefined ? 3n << BigInt(bits - 2) : 1n << BigInt(bits - 1);
  const isPrime = (value: bigint): boolean =>
    (kind === 'any' || checkPrimeSync(value >> 1n)) && checkPrimeSync(value);
  const small = bits < MIN_BITS ? [] : SMALL_PRIMES;
  const steps = small.map((prime) => Number(factor % BigInt(prime)));
  for (;;) {
    const any = randomNumber(random, bits) | first;
    const from = any - (any % factor) + (offset ?? 1n);
    // Sieve the candidates by their remainders modulo small primes, and run the slow primality test only on
    // the rest.
    const rests = small.map((prime) => Number(from % BigInt(prime)));
    const hasFactor = (count: number): boolean =>
      rests.some((rest, at) => {
        const left = (rest + count * (steps[at] ?? 0)) % (small[at] ?? 1);
        return left === 0 || (kind === 'safe' && left === 1);
      });
    for (let count = 0; count < WINDOW; count += 1) {
      if (hasFactor(count)) continue;
      const found = from + BigInt(count) * factor;
      if (bitLength(found) > bits) break;
      if (bitLength(found) === bits && isWanted(found) && isPrime(found)) return found;
    }
  }
}
