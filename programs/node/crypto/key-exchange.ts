import crypto from 'node:crypto';
import type { BinaryToTextEncoding, DiffieHellman, ECDH } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import { orderOf } from './curves.ts';
import { bitsOf, bytesFor, numberIn, randomBelow, randomPrime } from './numbers.ts';

/** OpenSSL refuses shorter primes, and there may be none. */
export const MIN_PRIME_BITS = 512;

/** `crypto.createECDH`, with seeded keys. */
export function createECDH(curve: string): ECDH {
  const made = crypto.createECDH(curve);
  const order = orderOf(curve);
  const generateKeys = (...format: Parameters<ECDH['generateKeys']>): Buffer | string => {
    made.setPrivateKey(bytesFor(randomBelow(program().kernel.random, order), Math.ceil(bitsOf(order) / 8)));
    return made.getPublicKey(...format);
  };
  return Object.defineProperty(made, 'generateKeys', { value: generateKeys });
}

/** `crypto.createDiffieHellman`, with seeded keys, and a seeded prime if only its length is given. */
export function createDiffieHellman(...given: unknown[]): DiffieHellman {
  const [first, ...others] = given;
  const real = crypto.createDiffieHellman as (...values: unknown[]) => DiffieHellman;
  if (typeof first !== 'number' || !Number.isInteger(first) || first < MIN_PRIME_BITS)
    return seeded(real(...given));
  const prime = randomPrime(program().kernel.random, first, { kind: 'safe' });
  return seeded(real(bytesFor(prime, Math.ceil(first / 8)), ...others));
}

/** `crypto.getDiffieHellman`: a predefined group, which has no `setPrivateKey`. */
export function getDiffieHellman(name: string): DiffieHellman {
  const group = crypto.getDiffieHellman(name);
  const made = seeded(crypto.createDiffieHellman(group.getPrime(), group.getGenerator()));
  Reflect.deleteProperty(made, 'setPrivateKey');
  return Object.setPrototypeOf(made, crypto.DiffieHellmanGroup.prototype) as DiffieHellman;
}

function seeded(made: DiffieHellman): DiffieHellman {
  const real = made.generateKeys.bind(made) as (encoding?: BinaryToTextEncoding) => Buffer | string;
  const setPrivateKey = made.setPrivateKey.bind(made);
  let hasKey = false;
  return Object.defineProperties(made, {
    setPrivateKey: {
      configurable: true,
      writable: true,
      value(...key: Parameters<typeof setPrivateKey>) {
        hasKey = true;
        setPrivateKey(...key);
      },
    },
    generateKeys: {
      value(encoding?: BinaryToTextEncoding) {
        // Once a private key is set, `generateKeys` is deterministic.
        const prime = made.getPrime();
        if (!hasKey)
          setPrivateKey(bytesFor(randomBelow(program().kernel.random, numberIn(prime) >> 1n), prime.length));
        hasKey = true;
        return real(encoding);
      },
    },
  });
}
