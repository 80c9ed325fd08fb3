import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { streams } from '../../../sim/index.ts';
import { bytesFor, inverse, randomPrime } from './numbers.ts';
import { seededBytes } from './seeded-bytes.ts';

/** Cache of keys by seed and parameters: a run may be repeated many times, and finding primes is slow. */
const known = new Map<string, KeyObject>();
const MAX_KNOWN = 200;

const text = (value: bigint): string =>
  bytesFor(value, Math.ceil(value.toString(16).length / 2)).toString('base64url');

function commonFactor(a: bigint, b: bigint): bigint {
  return b === 0n ? a : commonFactor(b, a % b);
}

/** A seeded RSA private key. `bits` is the modulus length. */
export function rsaKey(bits: number, exponent: number): KeyObject {
  const seed = seededBytes(16).toString('hex');
  const name = `${seed} ${bits} ${exponent}`;
  const key = known.get(name) ?? found(seed, bits, BigInt(exponent));
  if (known.size === MAX_KNOWN) known.clear();
  known.set(name, key);
  return key;
}

function found(seed: string, bits: number, e: bigint): KeyObject {
  const random = streams(seed).stream('rsa');
  const isWanted = (prime: bigint): boolean => commonFactor(prime - 1n, e) === 1n;
  const p = randomPrime(random, Math.ceil(bits / 2), { isWanted });
  const q = randomPrime(random, Math.floor(bits / 2), {
    isWanted: (prime) => prime !== p && isWanted(prime),
  });
  const d = inverse(e, ((p - 1n) * (q - 1n)) / commonFactor(p - 1n, q - 1n));
  const parts = { n: p * q, e, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) };
  const key = Object.fromEntries(Object.entries(parts).map(([name, value]) => [name, text(value)]));
  return crypto.createPrivateKey({ key: { kty: 'RSA', ...key }, format: 'jwk' });
}
