import { expect, it } from 'vitest';
import { streams } from '../../../../sim/index.ts';
import { modInverse, modPow, randomBelow, randomNumber, randomPrime } from './numbers.ts';
import type { PrimeConstraints } from './numbers.ts';

const range = (from: number, to: number): bigint[] =>
  Array.from({ length: to - from }, (_, at) => BigInt(from + at));
const isPrime = (value: bigint): boolean =>
  range(2, Math.floor(Math.sqrt(Number(value))) + 1).every((factor) => value % factor !== 0n);
const drawn = (draw: () => bigint): Set<bigint> => new Set(Array.from({ length: 100 }, draw));

it('computes powers and inverses modulo a number', () => {
  for (const value of range(1, 23)) {
    expect(range(0, 9).map((power) => modPow(value, power, 23n))).toEqual(
      range(0, 9).map((power) => value ** power % 23n),
    );
    const inverse = range(1, 23).find((each) => (each * value) % 23n === 1n);
    for (const same of [value, value - 46n, value + 23n]) expect(modInverse(same, 23n)).toBe(inverse);
  }
});

it('draws every number of a range, and no other', () => {
  const random = streams(1).stream('test');
  expect(drawn(() => randomNumber(random, 3))).toEqual(new Set(range(0, 8)));
  expect(drawn(() => randomBelow(random, 5n))).toEqual(new Set(range(1, 5)));
});

it.each<[number, PrimeConstraints, (prime: bigint) => boolean]>([
  [2, {}, (prime) => prime === 3n],
  [6, {}, (prime) => prime >= 48n],
  [6, { isWanted: (prime) => prime !== 59n }, (prime) => prime >= 48n && prime !== 59n],
  [6, { factor: 10n, rest: 1n }, (prime) => prime % 10n === 1n],
  [7, { kind: 'safe' }, (prime) => prime >= 96n && isPrime(prime / 2n)],
  [13, { factor: 210n, rest: 1n }, (prime) => prime % 210n === 1n],
  [13, { kind: 'safe', factor: 300n, rest: 59n }, (prime) => prime % 300n === 59n && isPrime(prime / 2n)],
])('draws every prime of %i bits that meets %o, and no other', (bits, constraints, fits) => {
  const random = streams(1).stream('test');
  const primes = range(2 ** (bits - 1), 2 ** bits).filter((each) => fits(each) && isPrime(each));
  expect(drawn(() => randomPrime(random, bits, constraints))).toEqual(new Set(primes));
});
