import crypto from 'node:crypto';
import type { DiffieHellman, ECDH } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import { orderOf } from './curves.ts';
import { bitLength, bigIntToBytes, bytesToBigInt, randomBelow, randomPrime } from './numbers.ts';

/**
 * The minimum length of a Diffie-Hellman prime, in bits. OpenSSL rejects shorter primes, and a safe prime of
 * a shorter length may not exist.
 */
export const MIN_PRIME_BITS = 512;

/** Implements `crypto.createECDH` with keys that are derived from the run's seed. */
export function createECDH(curve: string): ECDH {
  const exchange = crypto.createECDH(curve);
  const order = orderOf(curve);
  const generateKeys = (...format: Parameters<ECDH['generateKeys']>): Buffer | string => {
    exchange.setPrivateKey(
      bigIntToBytes(randomBelow(program().kernel.random, order), Math.ceil(bitLength(order) / 8)),
    );
    return exchange.getPublicKey(...format);
  };
  return Object.defineProperty(exchange, 'generateKeys', { value: generateKeys });
}

/**
 * Implements `crypto.createDiffieHellman` with seeded keys. If only the prime's length is given, the prime is
 * seeded too.
 */
export function createDiffieHellman(...given: unknown[]): DiffieHellman {
  const [first, ...others] = given;
  const real = crypto.createDiffieHellman as (...values: unknown[]) => DiffieHellman;
  if (typeof first !== 'number' || !Number.isInteger(first) || first < MIN_PRIME_BITS)
    return withSeededKeys(real(...given));
  const prime = randomPrime(program().kernel.random, first, { kind: 'safe' });
  return withSeededKeys(real(bigIntToBytes(prime, Math.ceil(first / 8)), ...others));
}

/**
 * Implements `crypto.getDiffieHellman` with seeded keys. As in Node, a predefined group has no
 * `setPrivateKey`.
 */
export function getDiffieHellman(name: string): DiffieHellman {
  const group = crypto.getDiffieHellman(name);
  const exchange = withSeededKeys(crypto.createDiffieHellman(group.getPrime(), group.getGenerator()));
  Reflect.deleteProperty(exchange, 'setPrivateKey');
  return Object.setPrototypeOf(exchange, crypto.DiffieHellmanGroup.prototype) as DiffieHellman;
}

function withSeededKeys(exchange: DiffieHellman): DiffieHellman {
  const real = exchange.generateKeys.bind(exchange) as (encoding?: BufferEncoding) => Buffer | string;
  const setPrivateKey = exchange.setPrivateKey.bind(exchange);
  let hasKey = false;
  return Object.defineProperties(exchange, {
    setPrivateKey: {
      configurable: true,
      writable: true,
      value(...key: Parameters<typeof setPrivateKey>) {
        hasKey = true;
        setPrivateKey(...key);
      },
    },
    generateKeys: {
      value(encoding?: BufferEncoding) {
        // Once a private key is set, `generateKeys` is deterministic.
        const prime = exchange.getPrime();
        if (!hasKey)
          setPrivateKey(
            bigIntToBytes(randomBelow(program().kernel.random, bytesToBigInt(prime) >> 1n), prime.length),
          );
        hasKey = true;
        return real(encoding);
      },
    },
  });
}
