import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { streams } from '../../../../sim/index.ts';
import { bigIntToBytes, modInverse, randomPrime } from './numbers.ts';
import { seededBytes } from './seeded-bytes.ts';

/** Cache of keys by seed and parameters: a run may be repeated many times, and finding primes is slow. */
const keyCache = new Map<string, KeyObject>();
const MAX_CACHED_KEYS = 200;

const toBase64Url = (value: bigint): string =>
  bigIntToBytes(value, Math.ceil(value.toString(16).length / 2)).toString('base64url');

function gcd(a: bigint, b: bigint): bigint {
  return b === 0n ? a : gcd(b, a % b);
}

/** A seeded RSA private key. `bits` is the modulus length. */
export function rsaKey(bits: number, exponent: number): KeyObject {
  const seed = seededBytes(16).toString('hex');
  const name = `${seed} ${bits} ${exponent}`;
  const key = keyCache.get(name) ?? generateRsaKey(seed, bits, BigInt(exponent));
  if (keyCache.size === MAX_CACHED_KEYS) keyCache.clear();
  keyCache.set(name, key);
  return key;
}

function generateRsaKey(seed: string, bits: number, e: bigint): KeyObject {
  const random = streams(seed).stream('rsa');
  const isWanted = (prime: bigint): boolean => gcd(prime - 1n, e) === 1n;
  const p = randomPrime(random, Math.ceil(bits / 2), { isWanted });
  const q = randomPrime(random, Math.floor(bits / 2), {
    isWanted: (prime) => prime !== p && isWanted(prime),
  });
  const d = modInverse(e, ((p - 1n) * (q - 1n)) / gcd(p - 1n, q - 1n));
  const parts = { n: p * q, e, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: modInverse(q, p) };
  const key = Object.fromEntries(Object.entries(parts).map(([name, value]) => [name, toBase64Url(value)]));
  return crypto.createPrivateKey({ key: { kty: 'RSA', ...key }, format: 'jwk' });
}
